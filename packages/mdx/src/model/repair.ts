import type { ExerciseSource, LessonExercise } from "./exercises.ts";

/**
 * The hints and wrong attempts of a round with a proof. Each attempt is the whole text of the edited cell.
 * `check` refuses a solution, right answers and an explanation, and the site never gets them.
 */
export type LessonRepair = Pick<LessonExercise, "explanation" | "right" | "wrong" | "hints"> & {
  /** The id of the cell that shows the game. */
  readonly game: string;
  /** One of the folder's files, for messages about the whole folder. */
  readonly file: string;
  readonly solution?: ExerciseSource;
};
