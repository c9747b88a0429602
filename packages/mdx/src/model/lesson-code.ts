import { createInputCell, createNotebook, type ExerciseTest, type PublishedCode } from "@lightcone/cells";
import type { Piece } from "@lightcone/cells/exercises";
import type { WrongAnswer } from "./exercises.ts";
import type { LessonExercise, LessonIR } from "./ir.ts";

/** All code of a lesson: first the inputs, then cells and solutions in the order of the text. */
export function piecesOf(
  { inputs, cells, exercises }: Pick<LessonIR, "inputs" | "cells" | "exercises">,
  solutionOf = ({ solution }: LessonExercise) => solution.text,
): Piece[] {
  const answers = exercises.map((exercise) => ({ ...exercise, source: solutionOf(exercise) }));
  const inText = [...cells, ...answers].sort((a, b) => a.position.line - b.position.line);
  return [...inputs.map((input) => createInputCell(input)), ...inText.map(toPiece)];
}

const toPiece = ({ id, source, scene }: Piece): Piece => ({ id, source, ...(scene && { scene }) });

/** The lesson as the cell `id` runs it. For a scene, the starter of the exercise that names it replaces the solution. Other cells get the same object. */
export function lessonRunBy<Lesson extends Pick<LessonIR, "exercises">>(lesson: Lesson, id: string): Lesson {
  const exercise = lesson.exercises.find(({ scene }) => scene === id);
  if (exercise === undefined) return lesson;
  const exercises = lesson.exercises.map((each) =>
    each === exercise ? { ...each, solution: each.start } : each,
  );
  return { ...lesson, exercises };
}

/** The site never has the solution of a graded exercise. Its starter takes that place. */
export const publishedSolution = ({ isGraded, start, solution }: LessonExercise): string =>
  (isGraded ? start : solution).text;

/** The name of the wrong answer whose feedback fits this one; null if the evidence explains it. */
export const findFeedbackSource = ({ name, feedback, like }: WrongAnswer): string | null =>
  feedback === "" ? like : name;

/** For each cell and exercise, the ids of the inputs, cells and exercises that run before it, in that order. */
export function ancestorsOf(
  lesson: Pick<LessonIR, "inputs" | "cells" | "exercises">,
  solutionOf?: (exercise: LessonExercise) => string,
): Readonly<Record<string, readonly string[]>> {
  const shared = createNotebook(piecesOf(lesson, solutionOf));
  function chainOf(id: string) {
    const run = lessonRunBy(lesson, id);
    return (run === lesson ? shared : createNotebook(piecesOf(run, solutionOf))).getChain(id);
  }
  const ids = [...lesson.cells, ...lesson.exercises].map(({ id }) => id);
  return Object.fromEntries(ids.map((id) => [id, chainOf(id).filter((other) => other !== id)]));
}

/** What a page needs to run the author's cells without a parser. */
export const orderOfCells = (lesson: LessonIR) => ({
  ancestors: ancestorsOf(lesson, publishedSolution),
  fitsTogether: createNotebook(piecesOf(lesson, publishedSolution)).problems.length === 0,
});

export const publishedCode = (lesson: LessonIR): PublishedCode => ({
  pieces: piecesOf(lesson, publishedSolution),
  graded: lesson.exercises.filter(({ isGraded }) => isGraded).map(exerciseTest),
});

export const exerciseTest = ({
  id,
  title,
  test,
  seed,
  budget,
  imports,
  forbids,
  baseline,
}: LessonExercise): ExerciseTest => ({
  id,
  title,
  test: test.text,
  seed,
  budget,
  ...(imports && { imports }),
  ...(forbids && { forbids }),
  ...(baseline && { baseline }),
});
