/** The lessons and labs of a course as its lists show them. */
import { toLabSlug, type Lab, type LessonIR } from "@lightcone/mdx";
import { address } from "./address.ts";
import type { ReadCourse } from "./content.ts";
import type { OutlinePart } from "./contents/outline.ts";
import { withoutExtras } from "./extras.ts";
import { formerSlugs } from "./moved.tsx";
import { labPath, lessonPath } from "./pages.ts";
import type { Listed } from "./returning/place.ts";
import { labTitle } from "./labs/lab-title.ts";
import { duration, studyTime } from "./study-time.ts";

export type ListEntry = {
  readonly listed: Listed;
  readonly path: `/${string}`;
  readonly summary: string;
  readonly time: string;
  readonly language?: string | undefined;
  /** The slugs of the lessons that it builds on. */
  readonly needs: readonly string[];
};

/**
 * The slug of the lesson that a lab follows: the last one that it needs. A lab that needs no lesson ends the course, and no
 * lab interrupts a part with an ending.
 */
function lessonBefore({ lessons: needed }: Lab, parts: ReadCourse["parts"]): string | undefined {
  const isNeeded = ({ slug }: LessonIR) => needed.includes(slug);
  const part = parts.findLast(({ lessons }) => lessons.some(isNeeded));
  if (part === undefined) return parts.at(-1)?.lessons.at(-1)?.slug;
  return (part.ending ? part.lessons.at(-1) : part.lessons.findLast(isNeeded))?.slug;
}

const labsAfter = ({ parts, labs }: ReadCourse, slug: string): readonly Lab[] =>
  labs.filter((lab) => lessonBefore(lab, parts) === slug);

/** These lessons, each followed by its labs. */
export const entriesFor = (course: ReadCourse, lessons: readonly LessonIR[]): ListEntry[] =>
  lessons.flatMap((lesson) => {
    const { slug, title, summary, needs, extras, language } = lesson;
    const listed = {
      slug,
      title,
      exercises: withoutExtras(lesson).exercises.map(({ id }) => id),
      ...(extras && { extras: extras.exercises }),
      former: formerSlugs(course, lesson),
    };
    const labs = labsAfter(course, slug).map((lab) => labEntry(lab, course));
    return [
      { listed, path: lessonPath(slug), summary, time: duration(studyTime([lesson])), needs, language },
      ...labs,
    ];
  });

/** All parts, with no more than the contents beside a lesson need, because every lesson carries them. */
export const outlineOf = (course: ReadCourse): OutlinePart[] =>
  course.parts.map(({ title, lessons }) => ({
    title,
    entries: entriesFor(course, lessons).map(({ listed, path, language }) => ({
      ...listed,
      address: address(path),
      ...(language !== undefined && { language }),
      ...(lessons.some(({ slug, draft }) => draft && slug === listed.slug) && { isDraft: true }),
    })),
  }));

export function labEntry(lab: Lab, { parts, translation }: ReadCourse): ListEntry {
  const { name, summary, hours, lessons, stages, language } = lab;
  return {
    listed: {
      slug: toLabSlug(name),
      title: labTitle(lab, translation),
      exercises: stages.map(({ id }) => id),
      isLab: true,
    },
    path: labPath(name),
    language,
    summary,
    time: hours === null ? "" : `${hours} h`,
    needs: parts
      .flatMap((part) => part.lessons.map(({ slug }) => slug))
      .filter((slug) => lessons.includes(slug)),
  };
}
