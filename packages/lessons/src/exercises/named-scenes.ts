/** Joins exercises with the scenes that they name. */
import { parseCell } from "@lightcone/notebook";
import { didYouMean } from "../diagnostics/nearest.ts";
import type { ExerciseSource, LessonExercise } from "../model/exercises.ts";
import type { LessonCell, LessonProblem } from "../model/ir.ts";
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
  return { test: { file: at.file, text, firstLine: cell.position.line }, problems: [] };
}

/** The problem of an exercise whose scene would be the same with every answer. `users` are the cells that use its solution. */
export function unusedAnswerProblems(
  { id, scene, solution, position }: LessonExercise,
  users: readonly string[],
  { file, cells }: { readonly file: string; readonly cells: readonly LessonCell[] },
): LessonProblem[] {
  if (scene === undefined || users.includes(scene)) return [];
  const parsed = parseCell(solution.text);
  // Code with a syntax error seems to use and define nothing.
  if (!parsed.ok || cells.some(({ source }) => !parseCell(source).ok)) return [];
  const name = parsed.cell.declares.find(({ kind }) => kind !== "type")?.name;
  return [
    {
      file,
      ...position,
      message: `the scene \`${scene}\` does not use the answer to \`${id}\``,
      hint:
        name === undefined
          ? "Define a function in start.ts and solution.ts, with a name that does not begin with `_`, and use it in the scene."
          : `Use \`${name}\` in that cell, or name another scene.`,
    },
  ];
}
