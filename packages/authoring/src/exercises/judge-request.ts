import { exerciseTest, piecesOf, type LessonExercise, type LessonIR } from "@lightcone/mdx";
import { createAnswerNotebook, createAnswerRequest, type Notebook } from "@lightcone/cells";
import type { RunRequest } from "@lightcone/cells/runtime";

export { piecesOf };

/** The notebook that judges an answer: the cells of the lesson, with the answer in its place and the test after it. */
export const judgingNotebook = (lesson: LessonIR, exercise: LessonExercise, answer: string): Notebook =>
  createAnswerNotebook(piecesOf(lesson), exerciseTest(exercise), answer);

/** The request that judges an answer, with the reference solutions of all other exercises. */
export const judgeRequest = (lesson: LessonIR, exercise: LessonExercise, answer: string): RunRequest =>
  createAnswerRequest(piecesOf(lesson), exerciseTest(exercise), answer);
