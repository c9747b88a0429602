import { plural } from "@lightcone/base";
import type { Judgment } from "@lightcone/checkers/judge";
import type { CourseReader } from "@lightcone/lessons/load";
import { isOwnCourse } from "../course/own-course.ts";
import type { Problem } from "../course/problem.ts";

type Test = {
  readonly file: string;
  readonly line?: number;
  readonly column?: number;
  readonly subject: string;
  readonly advice: string;
};

/**
 * The problem of a test that the reference solution leaves untested; null if there is none. It is an error only in Lightcone's
 * own course, so that the courses of earlier releases still pass.
 */
export function untestedProblem(
  course: CourseReader,
  { subject, advice, ...place }: Test,
  judgment: Judgment | null,
): Problem | null {
  const untested = judgment?.findings.filter((finding) => finding.untested) ?? [];
  if (untested.length === 0) return null;
  return {
    line: 1,
    column: 1,
    ...place,
    message: `${untested.length === 1 ? "a check" : `${untested.length} checks`} of ${subject} ${plural(untested.length, "tests", "test")} nothing, even with the reference solution`,
    details: untested.map(({ check, says }) => `? ${check}: ${says}`),
    hint: `Change the test so that its situation arises. ${advice}`,
    ...(!isOwnCourse(course) && { severity: "warning" }),
  };
}
