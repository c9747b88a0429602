import type { ExerciseSource, LessonExercise } from "./exercises.ts";

/** The stored answers to the second round of a game. Each is the whole text of the repaired cell. */
export type LessonRepair = Pick<LessonExercise, "explanation" | "right" | "wrong" | "hints"> & {
  /** The id of the cell that shows the game. */
  readonly game: string;
  /** One of the folder's files, for messages about the whole folder. */
  readonly file: string;
  /** Missing if a theorem forbids a repair. */
  readonly solution?: ExerciseSource;
};
