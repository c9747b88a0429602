"use client";
import { createContext, useContext, type ReactNode } from "react";
import type { LanguageMark } from "../../session/lesson.ts";

export type { LanguageMark };

const LanguageContext = createContext<LanguageMark>({});

/** The interface is English. This tells its components the language of the author's titles, tasks and labels in them. */
export const TextLanguage = ({
  value,
  children,
}: {
  readonly value: LanguageMark;
  readonly children: ReactNode;
}) => <LanguageContext value={value}>{children}</LanguageContext>;

export const useTextLanguage = (): LanguageMark => useContext(LanguageContext);
