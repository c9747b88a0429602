import { didYouMean, labNames, type Lab } from "@lightcone/mdx";
import type { CourseReader } from "@lightcone/mdx/load";
import { formatProblem } from "../course/problem.ts";

/** The lab with this name in the first of the courses that has one, or an error message. */
export async function findLab(
  readers: readonly CourseReader[],
  name: string,
): Promise<{ readonly lab: Lab; readonly course: CourseReader } | string> {
  const known = new Set<string>();
  for (const reader of readers) {
    const course = await reader.course();
    if (!course.ok) return `The course cannot be read.\n${course.problems.map(formatProblem).join("\n")}`;
    const names = labNames(course.value);
    for (const each of names) known.add(each);
    if (!names.includes(name)) continue;
    const lab = await reader.lab(course.value.labs![names.indexOf(name)]!);
    if (lab.ok) return { lab: lab.value, course: reader };
    return `The lab "${name}" cannot be read.\n${lab.problems.map(formatProblem).join("\n")}`;
  }
  const names = [...known];
  const choice = names.length === 0 ? "course.json lists no labs." : `The labs are ${names.join(", ")}.`;
  return `There is no lab "${name}". ${didYouMean(name, names)}${choice}`;
}
