import { workIn } from "@lightcone/mdx/work-in";
import type { Heading, LessonIR } from "@lightcone/mdx";
import { passagesOf, type Passage } from "@lightcone/mdx/load";
import type { ReadCourse, ReferenceData } from "./content.ts";
import { memory } from "./memory.ts";

const known = memory<readonly Passage[]>();

/** The passages of a lesson, computed once for all pages. */
export const passagesIn = (lesson: LessonIR, { works, definitions }: ReferenceData): readonly Passage[] =>
  known(lesson.slug, `${lesson.mentions.length} ${lesson.body}`, () =>
    passagesOf(lesson, ({ element, id }) => {
      const found = works.get(id);
      const work = found && workIn(lesson.translation, found);
      return element === "Term" ? definitions.get(id)!.term : work ? `(${work.by} ${work.when})` : "";
    }),
  );

/** A lesson that uses a term, and the section where it first does; null if that is before the first heading. */
export type TermUse = { readonly lesson: LessonIR; readonly section: Heading | null };

/** The lessons that use a term, in the order of the course. The first one introduces it. */
export const usesOf = (term: string, { parts, data }: Pick<ReadCourse, "parts" | "data">): TermUse[] =>
  parts
    .flatMap(({ lessons }) => lessons)
    .filter(({ mentions }) => mentions.some(({ element, id }) => element === "Term" && id === term))
    .map((lesson) => {
      const first = passagesIn(lesson, data).find(({ terms }) => terms.includes(term));
      return { lesson, section: lesson.headings.find(({ id }) => id === first?.section) ?? null };
    });
