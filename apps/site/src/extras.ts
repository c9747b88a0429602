/** The two parts of a lesson that ends at its key points. Any other lesson has no extras. */
import type { LessonIR } from "@lightcone/mdx";

export type Divisible = Pick<LessonIR, "readingMinutes" | "cells" | "exercises" | "extras">;

/** The part that counts for the stated time, the tick and the ending of a part. */
export function withoutExtras(lesson: Divisible): Divisible {
  const { readingMinutes, cells, exercises, extras } = lesson;
  if (extras === undefined) return lesson;
  return {
    readingMinutes,
    cells: cells.filter(({ id }) => !extras.cells.includes(id)),
    exercises: exercises.filter(({ id }) => !extras.exercises.includes(id)),
  };
}

/** The part after the key points. */
export const onlyExtras = ({ cells, exercises, extras }: Divisible): Divisible => ({
  readingMinutes: extras?.readingMinutes ?? 0,
  cells: cells.filter(({ id }) => extras?.cells.includes(id)),
  exercises: exercises.filter(({ id }) => extras?.exercises.includes(id)),
});

/** The lesson as if it ended after its extras. */
export const withExtras = ({ readingMinutes, cells, exercises, extras }: Divisible): Divisible => ({
  readingMinutes: readingMinutes + (extras?.readingMinutes ?? 0),
  cells,
  exercises,
});
