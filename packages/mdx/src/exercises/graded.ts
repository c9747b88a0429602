/** The page does not have the solution of a graded exercise. The student's answer takes its place, so other code may use only the starter's names. */
import type { LessonCell, LessonProblem } from "../model/ir.ts";
import type { LessonExercise } from "../model/exercises.ts";
import { clashesOfStarter, type Code, codeOfCell, usesOfSolutionOnlyNames } from "./starter-names.ts";

/**
 * Finds the code of a lesson that would not work in the page without the solutions of its graded exercises.
 * `whyUnassigned` finds the mistakes that keep an exercise out of an assignment.
 */
export function gradedProblems(
  file: string,
  cells: readonly LessonCell[],
  exercises: readonly LessonExercise[],
  whyUnassigned: (id: string) => LessonProblem[],
): LessonProblem[] {
  return exercises.flatMap((exercise) => {
    const { id, isGraded, scene, finalTest, position } = exercise;
    if (!isGraded) {
      if (!finalTest) return [];
      const causes = whyUnassigned(id);
      if (causes.length > 0) return causes;
      const message = `the exercise \`${id}\` has a final test, but the site would show its solution`;
      const hint = `To hide it, assign the exercise without \`showSolutions\`, or write \`<Exercise graded ...>\`. To show it, move the checks of final-test.ts to ${scene ? "the scene" : "test.ts"}.`;
      return [{ file, ...position, message, hint }];
    }
    const others = exercises.filter((other) => other !== exercise);
    const inStart = clashesOfStarter(exercise, cells, exercises);
    if (inStart.length > 0) return scene === undefined ? inStart : []; // `namedSceneProblems` has reported them
    const elsewhere = [
      ...cells.filter((cell) => cell.id !== scene).map((cell) => codeOfCell(file, cell, exercises)),
      ...others.flatMap((other) => [other.start, other.solution, ...writtenTest(other)]),
    ];
    return [
      ...secretUses(exercise, elsewhere, "a cell"),
      ...secretUses(exercise, [...writtenTest(exercise), ...(finalTest ? [finalTest] : [])], "the test"),
    ];
  });
}

/** The test of a scene is a copy of its cell. */
const writtenTest = (exercise: LessonExercise): Code[] =>
  exercise.scene === undefined ? [{ ...exercise.test, exercise }] : [];

function secretUses(exercise: LessonExercise, users: readonly Code[], home: string): LessonProblem[] {
  return usesOfSolutionOnlyNames(exercise, users).map(({ name, ...place }) => ({
    ...place,
    message: `only the solution of the graded exercise \`${exercise.id}\` defines \`${name}\`, and students do not see it`,
    hint: `Define it in start.ts too, or move it into ${home}.`,
  }));
}
