import type { Course, LessonIR } from "@lightcone/mdx";
import type { References } from "@lightcone/mdx/load";
import type { CellResult } from "@lightcone/cells/runtime";
import type { Problem } from "../course/problem.ts";
import { optionProblems } from "./fair-options.ts";
import { numberProblems } from "./number-problems.ts";

/**
 * Where a lesson breaks the editorial rules that its course has switched on. They apply to a saved notebook as soon as its author
 * removes `notebook: true`. `results` is null if some cells have not run, which may print any number.
 */
export function lessonProblems(
  lesson: LessonIR,
  results: readonly CellResult[] | null,
  { claims, unread }: References,
  { rules = {} }: Course,
): Problem[] {
  if (lesson.notebook === true) return [];
  return [
    ...(rules.numberSources && results && !unread ? numberProblems(lesson, results, claims) : []),
    ...(rules.objectives ? objectiveProblems(lesson) : []),
    ...(rules.takeaways ? takeawayProblems(lesson) : []),
    ...(rules.fairOptions ? optionProblems(lesson) : []),
  ];
}

function objectiveProblems({ file, objectives }: LessonIR): Problem[] {
  if (objectives.length > 0) return [];
  const hint =
    "In the front matter, write `objectives:` and under it one line `  - ...` for each thing that the reader will be able to do.";
  return [{ file, line: 1, column: 1, message: "the lesson has no objectives", hint }];
}

function takeawayProblems({ file, body, format, headings }: LessonIR): Problem[] {
  const isNote = format === "markdown";
  if (isNote ? headings.some(({ text }) => /takeaways/i.test(text)) : /^<Takeaways\b/m.test(body)) return [];
  const hint = `End it with \`${isNote ? "## Takeaways" : "<Takeaways>"}\`, a list of what to remember.`;
  return [{ file, line: 1, column: 1, message: "the lesson has no takeaways", hint }];
}
