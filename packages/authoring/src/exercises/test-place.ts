/** Where the problems of an exercise's test are reported. */
import type { LessonExercise, LessonIR } from "@lightcone/mdx";
import { toTestId } from "@lightcone/cells/exercises";
import type { CellError } from "@lightcone/cells/runtime";
import type { Problem } from "../course/problem.ts";

/** False while the exercise has its final test in place of the page's. */
export const isJudgedByScene = ({ scene, test, finalTest }: LessonExercise): boolean =>
  scene !== undefined && test !== finalTest;

/** The test of a scene begins with the lines of its cell. Its other problems belong to the element of the exercise. */
export function placeInTest(
  lesson: LessonIR,
  exercise: LessonExercise,
  error: CellError | null,
): Pick<Problem, "file" | "line" | "column"> {
  const { file } = exercise.test;
  if (!isJudgedByScene(exercise)) return { file, line: error?.line ?? 1, column: error?.column ?? 1 };
  const cell = lesson.cells.find(({ id }) => id === exercise.scene);
  const line = error?.cell === toTestId(exercise.id) ? error.line : null;
  if (cell === undefined || line === null || line > cell.source.split("\n").length)
    return { file, ...exercise.position };
  return { file, line: cell.position.line + line - 1, column: cell.position.column };
}
