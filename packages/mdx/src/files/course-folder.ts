import { readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { basename, join, resolve, sep } from "node:path";

/**
 * The folder of a course, which holds `course.json`. Paths in it are written with slashes.
 *
 * The site is compiled without any course. The comments `turbopackIgnore` keep its bundler from following these paths:
 * otherwise it would pack every file that they might mean.
 */
export type CourseFolder = {
  /** Its path on this machine. */
  readonly path: string;
  /** The name of a file in messages, such as `content/course.json`. */
  nameOf(path: string): string;
  /** The path on this machine of a file that has this name in messages. */
  pathOf(name: string): string;
  /** The bytes of a file; null if there is no such file. */
  read(path: string): Promise<Uint8Array | null>;
  hasFile(path: string): Promise<boolean>;
  /** The size of a file or folder, and its path on this machine without symbolic links; null if it does not exist. */
  locate(path: string): Promise<{ readonly realPath: string; readonly bytes: number } | null>;
  /** The paths of all files in a folder and its subfolders, in order, without installed packages; empty if there is no such folder. */
  list(path: string): Promise<readonly string[]>;
};

/** `shownAs` is the folder in messages; by default, they contain only its own name. */
export function openFolder(path: string, shownAs?: string): CourseFolder {
  const folder = resolve(/* turbopackIgnore: true */ path);
  const prefix = shownAs === "" ? "" : `${shownAs ?? basename(folder)}/`;
  return {
    path: folder,
    nameOf: (path) => prefix + path,
    pathOf: (name) => join(/* turbopackIgnore: true */ folder, name.slice(prefix.length)),
    read: (path) => unlessMissing(() => readFileSync(/* turbopackIgnore: true */ join(folder, path)), null),
    async hasFile(path) {
      const found = await unlessMissing(() => statSync(/* turbopackIgnore: true */ join(folder, path)), null);
      return found?.isFile() === true;
    },
    locate: (path) =>
      unlessMissing(() => {
        const real = realpathSync.native(/* turbopackIgnore: true */ join(folder, path));
        return {
          realPath: real.replaceAll(sep, "/"),
          bytes: statSync(/* turbopackIgnore: true */ real).size,
        };
      }, null),
    list: (path) => filesIn(folder, path),
  };
}

/** Installed packages are not part of a course, and there may be thousands of files in them. */
async function filesIn(folder: string, path: string): Promise<readonly string[]> {
  const place = join(/* turbopackIgnore: true */ folder, path);
  const entries = await unlessMissing(
    () => readdirSync(/* turbopackIgnore: true */ place, { withFileTypes: true }),
    [],
  );
  const found = entries.map(async (entry) => {
    const inside = path === "" ? entry.name : `${path}/${entry.name}`;
    if (!entry.isDirectory()) return [inside];
    return entry.name === "node_modules" ? [] : filesIn(folder, inside);
  });
  return (await Promise.all(found)).flat().sort();
}

/** `dev` reads all lessons for every page. With thousands of small files, synchronous calls take a fraction of the time. */
async function unlessMissing<Result, Missing>(
  read: () => Result,
  missing: Missing,
): Promise<Result | Missing> {
  try {
    return read();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (["ENOENT", "ENOTDIR", "EISDIR", "ELOOP", "ENAMETOOLONG"].includes(code!)) return missing;
    throw error;
  }
}
