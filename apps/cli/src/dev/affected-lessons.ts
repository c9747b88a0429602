import { posix } from "node:path";
import type { CourseLesson } from "@lightcone/mdx";
import type { CourseReader } from "@lightcone/mdx/load";

/** Whether a lesson must be recorded again after these files have changed. Their paths begin at the folder of the course. */
export async function isAffected(
  reader: CourseReader,
  entry: CourseLesson,
  paths: readonly string[],
): Promise<boolean> {
  return paths.some((path) => concerns(path, entry)) || importsAny(reader, entry, paths);
}

/** The folder of a lesson, from that of the course, with a slash at its end. */
const folderOf = ({ path }: CourseLesson) => path.replace(/[^/]+$/, "");

/** Notes share their folder, so saving one must not record the others. */
const concerns = (path: string, entry: CourseLesson) =>
  /\.md$/i.test(path) && !/(?:exercises|repairs)\//.test(path)
    ? path === posix.normalize(entry.path)
    : path.startsWith(folderOf(entry));

/** While a shared part was broken, its lessons could not be recorded. */
async function importsAny(
  reader: CourseReader,
  entry: CourseLesson,
  paths: readonly string[],
): Promise<boolean> {
  const texts = paths.filter((path) => /\.(?:mdx?|markdown)$/i.test(path)).map(reader.nameOf);
  if (texts.length === 0) return false;
  const lesson = await reader.lesson(entry);
  return lesson.ok && texts.some((file) => lesson.value.sharedParts?.includes(file));
}
