// @ts-check
// The places of a course's modules. This is JavaScript, because the command needs them before it can load TypeScript.
import { existsSync, readdirSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

/** The module that lists what cells may import. */
export const libraryFile = "library.ts";

/** The library of a course that has none of its own. */
export const standardLibrary = fileURLToPath(new URL("../../cell-library/src/library.ts", import.meta.url));

const claims = "claims.ts";

/** Whether a folder is that of a course. @param {string} folder */
const isCourse = (folder) => existsSync(join(folder, "course.json"));

/**
 * The folder of a course, which holds `course.json`. The course may also be in the folder `content` of the given one.
 *
 * @param {string} path
 */
export function courseFolder(path) {
  const inner = join(path, "content");
  return resolve(!isCourse(path) && isCourse(inner) ? inner : path);
}

/**
 * The folder of the course around a folder: the nearest one with `course.json`, or with `content/course.json`. Null if there is none.
 *
 * @param {string} from
 * @returns {string | null}
 */
export function findCourse(from) {
  const folder = courseFolder(from);
  if (isCourse(folder)) return folder;
  const parent = dirname(resolve(from));
  return parent === resolve(from) ? null : findCourse(parent);
}

/**
 * The nearest folder that has a course in its folder `content`. Null if there is none. `findCourse` also finds other courses.
 *
 * @param {string} from
 * @returns {string | null}
 */
export function findRoot(from) {
  const folder = resolve(from);
  if (isCourse(join(folder, "content"))) return folder;
  const parent = dirname(folder);
  return parent === folder ? null : findRoot(parent);
}

/**
 * Whether a course has claims.
 *
 * @param {string} course Its folder.
 */
export const hasClaims = (course) => existsSync(join(course, claims));

/**
 * The paths of the modules that export the claims of a course: `claims.ts`, then those of lessons.
 *
 * @param {string} course Its folder.
 * @returns {string[]}
 */
export function claimModules(course) {
  const [all, lessons] = [join(course, claims), join(course, "lessons")];
  const inLessons = existsSync(lessons) ? readdirSync(lessons, { recursive: true, withFileTypes: true }) : [];
  const own = inLessons.filter(({ name }) => name === claims).map((file) => join(file.parentPath, file.name));
  return [...(existsSync(all) ? [all] : []), ...own.sort()];
}
