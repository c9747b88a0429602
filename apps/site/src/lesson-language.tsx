import { TextLanguage, TranslationProvider } from "@lightcone/components/language";
import type { LessonIR } from "@lightcone/mdx";
import { forBrowser } from "@lightcone/mdx/catalog";
import type { ReactNode } from "react";
import { inLanguage } from "./language.ts";

type Props = { readonly lesson: Pick<LessonIR, "language" | "translation">; readonly children: ReactNode };

/** The words in a lesson form sentences with its text, so they follow its language, whatever that of the course is. */
export const LessonLanguage = ({ lesson, children }: Props) => (
  <TextLanguage value={inLanguage(lesson.language)}>
    <TranslationProvider translation={forBrowser(lesson.translation)}>{children}</TranslationProvider>
  </TextLanguage>
);
