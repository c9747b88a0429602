/** Joins exercises with the scenes that they name. */
import { createNotebook, parseCell } from "@lightcone/cells";
import { didYouMean, typosBetween } from "../diagnostics/nearest.ts";
import type { ExerciseSource, LessonExercise } from "../model/exercises.ts";
import type { LessonCell, LessonProblem } from "../model/ir.ts";
import {
  clashesOfStarter,
  type Code,
  codeOfCell,
  firstUses,
  namesIn,
  usesOfSolutionOnlyNames,
  usesOfStarterOnlyNames,
} from "./starter-names.ts";
import { sceneTest } from "./scene-test.ts";

type Place = Pick<LessonProblem, "file" | "line" | "column">;

type Lesson = {
  readonly cells: readonly LessonCell[];
  readonly hasAllCells: boolean;
  /** The exercises before this one. */
  readonly exercises: readonly LessonExercise[];
};

/** The test of the exercise at `at`, which names the cell `scene`; null if there can be none. */
export function readSceneTest(
  scene: string,
  at: Place,
  { cells, hasAllCells, exercises }: Lesson,
): { readonly test: ExerciseSource | null; readonly problems: readonly LessonProblem[] } {
  const refuse = (message: string, hint: string) => ({ test: null, problems: [{ ...at, message, hint }] });
  const cell = cells.find(({ id }) => id === scene);
  if (cell === undefined) {
    if (!hasAllCells) return { test: null, problems: [] };
    const ids = cells.map(({ id }) => id);
    return refuse(
      `this exercise names the scene \`${scene}\`, but the lesson has no such cell`,
      `${didYouMean(scene, ids)}Write the id of the cell that draws the scene.`,
    );
  }
  const rival = exercises.find((other) => other.scene === scene);
  if (rival !== undefined)
    return refuse(
      `the exercise \`${rival.id}\` on line ${rival.position.line} already names the scene \`${scene}\``,
      "A scene runs the answer to one exercise. Give this exercise a scene of its own.",
    );
  // A cell with a syntax error has its own problem, and the exercise waits for its correction.
  const text = parseCell(cell.source).ok ? sceneTest(cell.source) : cell.source;
  if (text === null)
    return refuse(
      `the cell \`${scene}\` does not end in a scene`,
      "End it with the run that has the checks, as in `simulateServices(...).drawn({ checks })`, without `show`.",
    );
  return { test: { file: at.file, text }, problems: [] };
}

type LessonCode = {
  readonly file: string;
  readonly cells: readonly LessonCell[];
  readonly exercises: readonly LessonExercise[];
};

/** Finds the reasons why the scene of an exercise would not run the reader's answer, or not its starter. */
export const namedSceneProblems = (exercise: LessonExercise, code: LessonCode): LessonProblem[] =>
  problemsWithNames(exercise, code).map((problem) => ({ ...problem, scene: exercise.scene }));

function problemsWithNames(exercise: LessonExercise, code: LessonCode): LessonProblem[] {
  const { id, scene } = exercise;
  const { file, cells, exercises } = code;
  if (scene === undefined) return [];
  const pieces = [
    ...cells,
    ...exercises.map((each) => ({ id: each.id, source: each.solution.text, scene: each.scene })),
  ];
  const related = createNotebook(pieces);
  // Such code has its own problems, and its dependencies are unknown.
  if (related.problems.length > 0) return [];
  const chain = related.getChain(scene);
  const users = cells
    .filter((cell) => chain.includes(cell.id))
    .map((cell) => codeOfCell(file, cell, exercises));
  if (!chain.includes(id)) {
    const [use] = usesOfStarterOnlyNames(exercise, users);
    if (use) return [missingInSolution(exercise, use.name)];
    return [misspelledUse(exercise, users, pieces) ?? unusedAnswer(exercise, file)];
  }

  const clashes = clashesOfStarter(exercise, cells, exercises);
  if (clashes.length > 0) return clashes;
  return usesOfSolutionOnlyNames(exercise, users).map(({ name, ...place }) => ({
    ...place,
    message: `the scene \`${scene}\` first runs the starter of \`${id}\`, which does not define \`${name}\``,
    hint: `Define it in start.ts too, or move it from solution.ts into a cell.`,
  }));
}

function missingInSolution({ id, scene, solution }: LessonExercise, name: string): LessonProblem {
  return {
    file: solution.file,
    line: 1,
    column: 1,
    message: `the solution of \`${id}\` does not define \`${name}\`, which the scene \`${scene}\` uses`,
    hint: `Define \`${name}\` here, as start.ts does.`,
  };
}

/** A name in the scene that nothing defines, and that resembles one of the answer. */
function misspelledUse(
  { id, scene, solution }: LessonExercise,
  users: readonly Code[],
  pieces: readonly { readonly source: string }[],
): LessonProblem | null {
  const offered = namesIn(solution);
  const defined = pieces.flatMap(({ source }) => namesIn({ text: source }));
  const meantBy = (name: string) => offered.find((one) => typosBetween(name, one) <= 2);
  const isTypo = (name: string) =>
    !defined.includes(name) && !(name in globalThis) && meantBy(name) !== undefined;
  const [use] = firstUses(isTypo, users);
  if (use === undefined) return null;
  const { name, ...place } = use;
  return {
    ...place,
    message: `the scene \`${scene}\` uses \`${name}\`, which the answer to \`${id}\` does not define`,
    hint: `Did you mean \`${meantBy(name)}\`? Use the same name in the scene, start.ts and solution.ts.`,
  };
}

function unusedAnswer({ id, scene, solution, position }: LessonExercise, file: string): LessonProblem {
  const parsed = parseCell(solution.text);
  const name = parsed.ok ? parsed.cell.declares.find(({ kind }) => kind !== "type")?.name : undefined;
  return {
    file,
    ...position,
    message: `the scene \`${scene}\` does not use the answer to \`${id}\``,
    hint:
      name === undefined
        ? "Define a function in start.ts and solution.ts, with a name that does not begin with `_`, and use it in the scene."
        : `Use \`${name}\` in that cell, or name another scene.`,
  };
}
