/** A starter takes the place of the solution in a graded exercise and in a named scene, so its names must fit the lesson. */
import { createNotebook, type Notebook, parseCell } from "@lightcone/cells";
import { toTestId } from "@lightcone/cells/exercises";
import type { ExerciseSource, LessonExercise } from "../model/exercises.ts";
import type { LessonCell, LessonProblem } from "../model/ir.ts";

export type Code = ExerciseSource & {
  readonly firstLine?: number;
  /** For a scene or a test: its exercise, whose names it sees first. */
  readonly exercise?: LessonExercise | undefined;
};

export const codeOfCell = (
  file: string,
  { id, source, position }: LessonCell,
  exercises: readonly LessonExercise[],
): Code => ({
  file,
  text: source,
  firstLine: position.line,
  exercise: exercises.find(({ scene }) => scene === id),
});

/** In the page, the names of the starter belong to the whole lesson. */
export function clashesOfStarter(
  exercise: LessonExercise,
  cells: readonly LessonCell[],
  exercises: readonly LessonExercise[],
): LessonProblem[] {
  const { id, start } = exercise;
  const answers = exercises.map((one) => ({
    id: one.id,
    source: (one.id === id || one.isGraded ? one.start : one.solution).text,
    scene: one.scene,
  }));
  const related = createNotebook([...cells, ...answers]);
  const own = related.problems
    .filter(({ cell }) => cell === id)
    .map(({ line, column, message, hint }) => ({ line, column, message, hint: hint ?? "Correct the code." }));
  return [...own, ...takenNames(exercise, related, exercises)].map((each) => ({ file: start.file, ...each }));
}

/** The names that only the starter has, and that other code takes from another cell while the solution is in its place. */
function takenNames(exercise: LessonExercise, related: Notebook, exercises: readonly LessonExercise[]) {
  const { id, solution } = exercise;
  const solved = namesIn(solution);
  const tests = exercises.flatMap((one) =>
    [one.test, one.finalTest ?? []]
      .flat()
      .map(({ text }) => ({ id: toTestId(one.id), parsed: parseCell(text) })),
  );
  const isUsed = (name: string) =>
    [...related.cells, ...tests].some(
      ({ id: user, parsed }) =>
        parsed.ok &&
        parsed.cell.references.some(
          (use) => use.name === name && related.findDefiners(user, use).includes(id),
        ),
    );
  const { shares } = related.cells.find((cell) => cell.id === id)!;
  return shares.flatMap(({ name, line, column }) => {
    const rival = related.cells.find(
      (cell) => cell.id !== id && cell.shares.some((one) => one.name === name),
    );
    if (rival === undefined || solved.includes(name) || !isUsed(name)) return [];
    const message = `the starter defines \`${name}\`, but with the solution, other code uses the one in \`${rival.id}\``;
    return [{ line, column, message, hint: "Rename it here, or define it in solution.ts too." }];
  });
}

/** The first use in each piece of code of a name that the solution defines and the starter lacks. */
export function usesOfSolutionOnlyNames(exercise: LessonExercise, users: readonly Code[]) {
  const given = namesIn(exercise.start);
  const missing = namesIn(exercise.solution).filter((name) => !given.includes(name));
  return firstUsesOf(exercise, missing, users);
}

/** The first use in each piece of code of a name that the starter shares and the solution lacks. */
export function usesOfStarterOnlyNames(exercise: LessonExercise, users: readonly Code[]) {
  const solved = namesIn(exercise.solution);
  const missing = namesIn(exercise.start).filter((name) => !solved.includes(name));
  return firstUsesOf(exercise, missing, users);
}

/** Leaves out the names that a scene or a test takes from another exercise, which is its own. */
const firstUsesOf = ({ id }: LessonExercise, names: readonly string[], users: readonly Code[]) =>
  users.flatMap((user) => {
    const hidden = user.exercise && user.exercise.id !== id ? namesIn(user.exercise.solution) : [];
    return firstUses((name) => names.includes(name) && !hidden.includes(name), [user]);
  });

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
