import { type CourseLesson, isError } from "@lightcone/mdx";
import { readingProblems } from "@lightcone/mdx/load";
import type { CheckContext } from "../src/cells/context.ts";
import { type Outcome, reviewLesson } from "../src/check/lesson.ts";
import { openCourseAt } from "../src/course/load.ts";

/** Checks one lesson as the command does, and adds the problems of its course. */
export async function checkLesson(context: CheckContext, entry: CourseLesson): Promise<Outcome> {
  const course = context.course ?? openCourseAt(context.root);
  const shared = readingProblems(await course.course(), await course.references());
  const { problems: own, passed, endings } = await reviewLesson({ ...context, course }, entry);
  const problems = [...shared, ...own];
  return passed && !problems.some(isError)
    ? { ...passed, warnings: problems, ...(endings && { endings }) }
    : { ok: false, problems, ...(endings && { endings }) };
}
