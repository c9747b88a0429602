/** The names that the code of an exercise gives to the cells. */
import type { ExerciseSource, LessonExercise } from "@lightcone/mdx";
import { parseCell } from "@lightcone/cells";

/** Advice for a cell that uses an unknown name, if a starter defines it. Cells get the names of the solution. */
export function adviceOnStarterName(
  exercises: readonly LessonExercise[],
  name: string | undefined,
): string | null {
  if (name === undefined || name.startsWith("_")) return null;
  const exercise = exercises.find(
    ({ start, solution }) =>
      valuesDefinedBy(start)?.includes(name) && valuesDefinedBy(solution)?.includes(name) === false,
  );
  return exercise ? `Define \`${name}\` in ${exercise.solution.file}, as start.ts does.` : null;
}

/** Null if the code has a syntax error, which is reported elsewhere. */
export function valuesDefinedBy({ text }: ExerciseSource): string[] | null {
  const parsed = parseCell(text);
  return parsed.ok
    ? parsed.cell.declares.filter(({ kind }) => kind !== "type").map(({ name }) => name)
    : null;
}
