import type { Guide } from "@lightcone/mdx/manual";
import { builtInData, course } from "../content.ts";
import { LessonText } from "../lesson-text.tsx";
import { formerGuides } from "./moved.ts";

/** The text of a guide. Its previews name works, terms and claims of the built-in course, in every site. */
export async function GuideText({ guide, all }: { readonly guide: Guide; readonly all: readonly Guide[] }) {
  const { title, builtIn, data } = await course();
  const { slug, lesson } = guide;
  return (
    <LessonText
      lesson={lesson}
      data={builtIn || lesson.mentions.length === 0 ? data : await builtInData()}
      course={title}
      former={formerGuides(all, slug)}
    />
  );
}
