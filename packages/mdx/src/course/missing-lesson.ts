import type { CourseLesson } from "../model/contents.ts";
import type { CourseFolder } from "../files/course-folder.ts";
import type { LessonProblem } from "../model/ir.ts";
import { didYouMean, typosBetween } from "../diagnostics/nearest.ts";
import { positionOf } from "../diagnostics/positions.ts";

/** The problem of a lesson without a file, at its path in `course.json`. */
export async function missingLesson(folder: CourseFolder, entry: CourseLesson): Promise<LessonProblem> {
  const table = folder.nameOf("course.json");
  const files = (await folder.list("")).filter((file) => /\.mdx?$/i.test(file));
  const meant = files.find((file) => isMeant(entry.path, file));
  const message = `there is no file ${JSON.stringify(entry.path)} in the folder of course.json`;
  const similar = files.filter((file) => typosBetween(entry.path, file) <= 2);
  const hint =
    meant === undefined
      ? `${didYouMean(entry.path, similar)}Correct the path, or write the lesson.`
      : adviceFor(meant);
  return { file: table, ...positionOf(entry, "path"), message, hint };
}

const adviceFor = (meant: string) =>
  meant.endsWith(".mdx")
    ? `Write \`"path": ${JSON.stringify(meant)}\`.`
    : `Rename ${meant} so that it ends with \`.mdx\`, and write this name.`;

/** Whether a path differs from that of a file only by capitals, slashes, the ending, or folders that are missing or too many. */
function isMeant(path: string, file: string): boolean {
  const simple = (name: string) =>
    name
      .toLowerCase()
      .replaceAll("\\", "/")
      .replace(/^(?:\.?\/)+|\.mdx?$/g, "");
  const written = simple(path);
  const real = simple(file);
  return (
    written === real ||
    written.endsWith(`/${real}`) ||
    real.endsWith(`/${written}`) ||
    `${written.replace(/\/$/, "")}/lesson` === real
  );
}
