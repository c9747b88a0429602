import type { LessonIR } from "@lightcone/lessons";
import type { References } from "@lightcone/lessons/load";
import type { CellResult } from "@lightcone/runtime";
import type { Problem } from "../problem.ts";
import { numberProblems } from "./number-problems.ts";

/**
 * The rules for a lesson's text that go beyond what the site needs: numbers have a source, and takeaways are at the end.
 * They apply to a saved notebook as soon as its author removes `notebook: true`.
 */
export const lessonProblems = (
  lesson: LessonIR,
  results: readonly CellResult[],
  { claims }: References,
): Problem[] =>
  lesson.notebook === true ? [] : [...numberProblems(lesson, results, claims), ...takeawayProblems(lesson)];

function takeawayProblems({ file, body }: LessonIR): Problem[] {
  if (/^<Takeaways>/m.test(body)) return [];
  const hint = "End it with `<Takeaways>`, a list of what to remember.";
  return [{ file, line: 1, column: 1, message: "the lesson has no takeaways", hint }];
}
