import { relative, sep } from "node:path";
import type { LessonReading } from "@lightcone/mdx";
import { openCourse, type CourseReader, type ParseMemory } from "@lightcone/mdx/load";
import { courseFolder } from "./course-files.ts";
import { course as builtIn } from "./folders.ts";
import type { ResultCache } from "../cache/result-cache.ts";

type Options = {
  /** With a cache, only lessons that have changed since an earlier call are parsed. */
  readonly cache?: ResultCache | undefined;
  /** The folder from which messages name files, so that a terminal there can open them. */
  readonly cwd?: string;
};

/** Opens the course in a folder, or in the folder `content` in it. */
export function openCourseAt(path: string, { cache, cwd }: Options = {}): CourseReader {
  const folder = courseFolder(path);
  const shownAs = cwd === undefined ? undefined : relative(cwd, folder).replaceAll(sep, "/");
  const parseOnce: ParseMemory = (texts, parse) => {
    const cached = cache?.get(texts) as LessonReading | undefined;
    if (cached !== undefined) return cached;
    const parsed = parse();
    // Only pages need the tree, which is larger than the rest of the lesson.
    const reading = parsed.ok
      ? { ...parsed, lesson: { ...parsed.lesson, tree: null } }
      : { ...parsed, ...(parsed.partial && { partial: { ...parsed.partial, tree: null } }) };
    cache?.set(texts, reading);
    return reading;
  };
  return openCourse(folder, parseOnce, shownAs, builtIn);
}
