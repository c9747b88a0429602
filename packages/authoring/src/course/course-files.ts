/** The files and folders of a course. */
import { existsSync, readdirSync } from "node:fs";
import { dirname, join, resolve } from "node:path";

/** The module that lists what cells may import. */
export const libraryFile = "library.ts";

const claims = "claims.ts";

/** Whether a folder is that of a course. */
const isCourse = (folder: string) => existsSync(join(folder, "course.json"));

/** The folder of a course, which holds `course.json`. The course may also be in the folder `content` of the given one. */
export function courseFolder(path: string) {
  const inner = join(path, "content");
  return resolve(!isCourse(path) && isCourse(inner) ? inner : path);
}

/** The folder of the course around a folder: the nearest one with `course.json`, or with `content/course.json`. Null if there is none. */
export function findCourse(from: string): string | null {
  const folder = courseFolder(from);
  if (isCourse(folder)) return folder;
  const parent = dirname(resolve(from));
  return parent === resolve(from) ? null : findCourse(parent);
}

/** The nearest folder that has a course in its folder `content`. Null if there is none. `findCourse` also finds other courses. */
export function findRoot(from: string): string | null {
  const folder = resolve(from);
  if (isCourse(join(folder, "content"))) return folder;
  const parent = dirname(folder);
  return parent === folder ? null : findRoot(parent);
}

/**
 * Whether a course has claims.
 * @param course Its folder.
 */
export const hasClaims = (course: string) => claimModules(course).length > 0;

/**
 * The paths of the modules that export the claims of a course: `claims.ts`, then those of lessons.
 * @param course Its folder.
 */
export function claimModules(course: string): string[] {
  const all = join(course, claims);
  const lessons = join(course, "lessons");
  const inLessons = existsSync(lessons) ? readdirSync(lessons, { recursive: true, withFileTypes: true }) : [];
  const own = inLessons.filter(({ name }) => name === claims).map((file) => join(file.parentPath, file.name));
  return [...(existsSync(all) ? [all] : []), ...own.sort()];
}

/** Whether `check` can skip the code of included lessons and labs, which has passed with this release's own library. */
export const isCheckedByRelease = (
  course: string,
  { again, mutants }: { readonly again?: boolean; readonly mutants?: boolean | undefined },
) => !again && !mutants && !existsSync(join(course, libraryFile));
