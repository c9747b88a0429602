import type { LessonExercise, LessonIR } from "@lightcone/lessons";
import { inputCell, notebook, type Notebook } from "@lightcone/notebook";
import { environment, judgingOrder, withTest, type Piece } from "@lightcone/notebook/exercises";
import type { RunRequest } from "@lightcone/runtime";

/** All code of a lesson: first the inputs, then cells and reference solutions in the order of the text. */
export function piecesOf({ inputs, cells, exercises }: LessonIR): Piece[] {
  const answers = exercises.map(({ id, solution, position }) => ({ id, source: solution.text, position }));
  const inText = [...cells, ...answers].sort((a, b) => a.position.line - b.position.line);
  return [...inputs.map((input) => inputCell(input)), ...inText.map(({ id, source }) => ({ id, source }))];
}

/** The notebook that judges an answer: the cells of the lesson, with the answer in its place and the test after it. */
export function judgingNotebook(lesson: LessonIR, exercise: LessonExercise, answer: string): Notebook {
  const pieces = piecesOf(lesson).map((piece) =>
    piece.id === exercise.id ? { ...piece, source: answer, original: piece.source } : piece,
  );
  return notebook(withTest(environment(pieces, exercise.id), exercise.id, exercise.test.text));
}

/** The request to run in order to judge an answer. */
export function judgeRequest(lesson: LessonIR, exercise: LessonExercise, answer: string): RunRequest {
  const { seed, budget, id, imports } = exercise;
  const { cells, chainOf } = judgingNotebook(lesson, exercise, answer);
  const chain = judgingOrder(chainOf, id).map((each) => {
    const { source, privateNames } = cells.find((cell) => cell.id === each)!;
    return {
      id: each,
      source,
      ...(privateNames.length > 0 && { privateNames }),
      ...(each === id && imports && { imports }),
    };
  });
  return { chain, seed, budget };
}
