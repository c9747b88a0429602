/** Finds and reads `courses.json`, which joins several courses into one site. */
import { existsSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";
import type { CourseList } from "@lightcone/mdx/load";
import { courseFolder, formatProblem, type Problem } from "@lightcone/authoring/course";

export const listFile = "courses.json";

/** The nearest folder with a list of courses. Null if there is none, or if a single course is nearer. */
export function findList(from: string): string | null {
  const folder = resolve(from);
  if (existsSync(join(folder, listFile))) return folder;
  if (existsSync(join(courseFolder(folder), "course.json"))) return null;
  return dirname(folder) === folder ? null : findList(dirname(folder));
}

/** The list in a folder, or a text with its mistakes. */
export async function readList(top: string, cwd: string): Promise<CourseList | string> {
  const { list, problems } = await salvageList(top, cwd);
  return list && problems.length === 0 ? list : formatProblems(problems);
}

/** The readable part of the list, and the mistakes in it and in the `course.json` of each course. */
export async function salvageList(top: string, cwd: string) {
  const { loadCourseList, readablePart, readingProblems } = await import("@lightcone/mdx/load");
  const read = await loadCourseList(top, relative(cwd, top).replaceAll(sep, "/"));
  return { list: readablePart(read), problems: readingProblems(read) };
}

export const formatProblems = (problems: readonly Problem[]) =>
  `${problems.map(formatProblem).join("\n\n")}\n`;
