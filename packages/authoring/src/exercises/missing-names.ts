import type { ExerciseSource, LessonExercise } from "@lightcone/lessons";
import { parseCell } from "@lightcone/notebook";
import type { Problem } from "../course/problem.ts";

/**
 * Warns about wrong answers that lack a value which a test takes from the solution, for example after a renaming. Such an answer
 * fails whatever its mistake is. This is not an error, so that the courses of earlier releases still pass.
 */
export function missingNameWarnings({ id, solution, test, finalTest, wrong }: LessonExercise): Problem[] {
  const used = [test, ...(finalTest ? [finalTest] : [])].flatMap(valuesUsedBy);
  const needed = (valuesDefinedBy(solution) ?? []).filter((name) => used.includes(name));
  return wrong.flatMap((answer) => {
    const defined = valuesDefinedBy(answer);
    if (defined === null) return [];
    return needed
      .filter((name) => !defined.includes(name))
      .map((name) => ({
        file: answer.file,
        line: 1,
        column: 1,
        message: `this wrong answer of \`${id}\` does not define \`${name}\`, which the test uses`,
        hint: "Use the same names as solution.ts, so that the answer fails because of its mistake.",
        severity: "warning",
      }));
  });
}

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
function valuesDefinedBy({ text }: ExerciseSource): string[] | null {
  const parsed = parseCell(text);
  return parsed.ok
    ? parsed.cell.declares.filter(({ kind }) => kind !== "type").map(({ name }) => name)
    : null;
}

function valuesUsedBy({ text }: ExerciseSource): string[] {
  const parsed = parseCell(text);
  const references = parsed.ok ? parsed.cell.references : [];
  return references.filter(({ meaning }) => meaning === "value").map(({ name }) => name);
}
