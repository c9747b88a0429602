/** Finds lessons in the table of contents. */
import type { Course } from "./ir.ts";

export type CourseLesson = Course["parts"][number]["lessons"][number];

/** All texts of the course: the text of the home page, if there is one, then the lessons in their order. */
export const textsOf = ({ opening, parts }: Course): CourseLesson[] => [
  ...(opening === null ? [] : [opening]),
  ...parts.flatMap(({ lessons }) => lessons),
];

/** The text with this slug; null if there is none. */
export function findLesson(course: Course, slug: string): CourseLesson | null {
  return textsOf(course).find((lesson) => lesson.slug === slug) ?? null;
}

/** The text that has this slug now, and then those that had it earlier or were split off: any of them may have its parts. */
export const findSuccessors = (course: Course, slug: string): readonly CourseLesson[] => [
  ...textsOf(course).filter((text) => text.slug === slug),
  ...textsOf(course).filter(({ formerSlugs }) => formerSlugs?.includes(slug)),
];

/** The text that has this slug now, or else the text that had it earlier; null if there is none. */
export const findRenamedLesson = (course: Course, slug: string): CourseLesson | null =>
  findSuccessors(course, slug)[0] ?? null;

/** The previous and the next lesson, which may be in another part; null at either end of the course. */
export function neighbors<Lesson extends { readonly slug: string }>(
  { parts }: { readonly parts: readonly { readonly lessons: readonly Lesson[] }[] },
  slug: string,
): { readonly previous: Lesson | null; readonly next: Lesson | null } {
  const lessons = parts.flatMap((part) => part.lessons);
  const place = lessons.findIndex((lesson) => lesson.slug === slug);
  if (place < 0) return { previous: null, next: null };
  return { previous: lessons[place - 1] ?? null, next: lessons[place + 1] ?? null };
}

/** The language of a text; undefined for the default, English. */
export const languageOf = (course: Course, { language, from }: CourseLesson): string | undefined =>
  language ?? (from === undefined ? course.language : undefined);
