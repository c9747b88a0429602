import { type LessonExercise, listTestedNames } from "@lightcone/mdx";
import { valuesDefinedBy } from "../cells/starter-names.ts";
import type { Problem } from "../course/problem.ts";

/**
 * Finds wrong answers that lack a value which a test takes from the solution, for example after a renaming. Such an answer
 * fails whatever its mistake is, so it does not show that the test catches that mistake.
 */
export function findMissingNames(exercise: LessonExercise): Problem[] {
  const { id, wrong } = exercise;
  const needed = listTestedNames(exercise);
  return wrong.flatMap((answer) => {
    const defined = valuesDefinedBy(answer);
    if (defined === null) return [];
    return needed
      .filter((name) => !defined.includes(name))
      .map((name) => ({
        file: answer.file,
        line: 1,
        column: 1,
        message: `this wrong answer of \`${id}\` does not define \`${name}\`, which the test uses`,
        hint: "Use the same names as solution.ts, so that the answer fails because of its mistake.",
      }));
  });
}
