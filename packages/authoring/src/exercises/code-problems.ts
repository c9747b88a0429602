/** Finds the mistakes in answers and tests that show without running them. */
import type { LessonExercise, LessonIR } from "@lightcone/mdx";
import { toTestId } from "@lightcone/cells/exercises";
import type { Problem } from "../course/problem.ts";
import type { Aside, TypeProblem } from "../types/type-check.ts";
import { variantsOf, type Variant } from "./answer-problem.ts";
import { answerId } from "../cells/answer-id.ts";
import { judgingNotebook } from "./judge-request.ts";
import { unknownName } from "../types/type-advice.ts";

const variantId = (exercise: LessonExercise, { role, name }: Variant): string =>
  role === "solution" ? exercise.id : answerId(exercise.id, role, name);

const finalTestId = ({ id }: LessonExercise): string => `${id}/final-test`;

/** The code to type-check in addition to the cells: tests, and all answers except the solutions, which are cells already. */
export const asidesOf = ({ exercises }: LessonIR): readonly Aside[] =>
  exercises.flatMap((exercise) => [
    // The test of a scene is a copy of its cell.
    ...(exercise.scene ? [] : [{ id: toTestId(exercise.id), source: exercise.test.text }]),
    ...(exercise.finalTest
      ? [{ id: finalTestId(exercise), source: exercise.finalTest.text, seesAs: toTestId(exercise.id) }]
      : []),
    ...variantsOf(exercise)
      .filter(({ role }) => role !== "solution")
      .map((variant) => ({ id: variantId(exercise, variant), source: variant.text, seesAs: exercise.id })),
  ]);

/** Finds syntax errors in answers and tests, and names in them that are ambiguous or belong to inputs. */
export function exerciseSyntaxProblems(lesson: LessonIR): Problem[] {
  return lesson.exercises.flatMap((exercise) =>
    variantsOf(exercise).flatMap((variant) => {
      const test = variant.role === "solution" && !exercise.scene ? exercise.test.file : null;
      return judgingNotebook(lesson, exercise, variant.text).problems.flatMap((problem) => {
        const { kind, cell, line, column, message, hint } = problem;
        const file = cell === exercise.id ? variant.file : cell === toTestId(exercise.id) ? test : null;
        const cause = kind === "syntax" ? undefined : message;
        return file === null
          ? []
          : [{ file, line, column, message, hint: hint ?? "Correct the code.", cause }];
      });
    }),
  );
}

/** Finds type errors in answers and tests. */
export function exerciseTypeProblems(lesson: LessonIR, found: readonly TypeProblem[]): Problem[] {
  const typed = (file: string, id: string): Problem[] =>
    found
      .filter(({ cell }) => cell === id)
      .map(({ line, column, code, message, details, hint }) => {
        return {
          file,
          line,
          column,
          message: `${code}: ${message}`,
          hint: hint ?? "Correct the code.",
          details,
          cause: unknownName(message),
        };
      });
  return lesson.exercises.flatMap((exercise) => [
    ...variantsOf(exercise).flatMap((variant) => typed(variant.file, variantId(exercise, variant))),
    ...typed(exercise.test.file, toTestId(exercise.id)),
    ...(exercise.finalTest ? typed(exercise.finalTest.file, finalTestId(exercise)) : []),
  ]);
}
