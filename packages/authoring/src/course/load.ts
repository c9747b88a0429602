import { relative, sep } from "node:path";
import { findLesson, textsOf, type Course, type LessonIR, type LessonReading } from "@lightcone/lessons";
import { openCourse, type CourseReader, type Loaded, type ParseMemory } from "@lightcone/lessons/load";
import { courseFolder } from "./course-files.ts";
import { course as builtIn } from "./folders.ts";
import type { ResultCache } from "../cache/result-cache.ts";

export type { Loaded } from "@lightcone/lessons/load";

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

/** Reads the table of contents of the course in a folder, or in the folder `content` in it. */
export const loadCourse = (path: string): Promise<Loaded<Course>> => openCourseAt(path).course();

/** Reads the lesson with this slug. */
export async function loadLesson(path: string, slug: string): Promise<Loaded<LessonIR>> {
  const reader = openCourseAt(path);
  const course = await reader.course();
  if (!course.ok) return course;
  const entry = findLesson(course.value, slug);
  if (entry) return reader.lesson(entry);
  const known = textsOf(course.value).map((lesson) => lesson.slug);
  const message = `there is no lesson \`${slug}\``;
  const hint = `Name one of these: ${known.join(", ")}.`;
  return {
    ok: false,
    problems: [{ file: reader.nameOf("course.json"), line: 1, column: 1, message, hint }],
  };
}
