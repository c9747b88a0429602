/** A starter takes the place of the solution in a graded exercise and in a named scene, so its names must fit the lesson. */
import { createNotebook, parseCell } from "@lightcone/cells";
import type { ExerciseSource, LessonExercise } from "../model/exercises.ts";
import type { LessonCell, LessonProblem } from "../model/ir.ts";

export type Code = ExerciseSource & { readonly firstLine?: number };

/** In the page, the names of the starter belong to the whole lesson. */
export function clashesOfStarter(
  { id, start }: LessonExercise,
  cells: readonly LessonCell[],
  exercises: readonly LessonExercise[],
): LessonProblem[] {
  const others = exercises.filter((other) => other.id !== id);
  const answers = others.map((one) => ({
    id: one.id,
    source: (one.isGraded ? one.start : one.solution).text,
  }));
  return createNotebook([...cells, ...answers, { id, source: start.text }])
    .problems.filter(({ cell }) => cell === id)
    .map(({ line, column, message, hint }) => ({
      file: start.file,
      line,
      column,
      message,
      hint: hint ?? "Correct the code.",
    }));
}

/** The first use in each piece of code of a name that the solution defines and the starter lacks. */
export function usesOfSolutionOnlyNames({ start, solution }: LessonExercise, users: readonly Code[]) {
  const given = namesIn(start);
  const missing = namesIn(solution).filter((name) => !given.includes(name));
  return firstUses((name) => missing.includes(name), users);
}

/** The first use in each piece of code of a name that the starter shares and the solution lacks. */
export function usesOfStarterOnlyNames({ start, solution }: LessonExercise, users: readonly Code[]) {
  const solved = namesIn(solution);
  const missing = namesIn(start).filter((name) => !name.startsWith("_") && !solved.includes(name));
  return firstUses((name) => missing.includes(name), users);
}

export function namesIn({ text }: Pick<ExerciseSource, "text">): readonly string[] {
  const parsed = parseCell(text);
  return parsed.ok ? parsed.cell.declares.map(({ name }) => name) : [];
}

/** The first use of such a name in each piece of code. */
export const firstUses = (isWanted: (name: string) => boolean, pieces: readonly Code[]) =>
  pieces.flatMap(({ file, text, firstLine = 1 }) => {
    const parsed = parseCell(text);
    const use = parsed.ok ? parsed.cell.references.find(({ name }) => isWanted(name)) : undefined;
    return use ? [{ name: use.name, file, line: firstLine + use.line - 1, column: use.column }] : [];
  });
