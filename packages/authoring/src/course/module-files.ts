/** The files of a course's own modules. Cells import `modules/ring.ts` as `course/ring`. */
import { readdirSync, realpathSync, statSync } from "node:fs";
import { isAbsolute, join, relative, sep } from "node:path";
import type { CourseReader } from "@lightcone/mdx/load";
import { coursePrefix } from "@lightcone/cells/module-names";

export const modulesFolder = "modules";

export type ModuleFiles = {
  /** The path of the folder, without symbolic links, as the bundler and the compiler report it. */
  readonly folder: string;
  /** The path of each module, by its name in cells. */
  readonly entries: ReadonlyMap<string, string>;
  /** The path of a file from the folder, with slashes; null if the file is not the course's own. */
  inside(path: string): string | null;
  /** The name of an own file in messages. */
  nameOf(path: string): string;
};

/** Tests, declarations, hidden files and the copies of editors do not match. */
const moduleFile = /^([\p{L}\p{N}_-]+)\.ts$/u;

/** Null if the course has no modules. */
export function moduleFilesOf(course: Pick<CourseReader, "folder" | "nameOf">): ModuleFiles | null {
  const entries = entriesOf(course.folder);
  if (entries.size === 0) return null;
  const folder = realpathSync.native(join(course.folder, modulesFolder));
  const inside = (path: string) => {
    const steps = relative(folder, path).split(sep);
    return steps[0] === ".." || isAbsolute(steps.join(sep)) || steps.includes("node_modules")
      ? null
      : steps.join("/");
  };
  return { folder, entries, inside, nameOf: (path) => course.nameOf(`${modulesFolder}/${inside(path)}`) };
}

/** The path of each module of the course in a folder, by its name in cells. The paths have slashes, as those of the compiler. */
export function entriesOf(course: string): ReadonlyMap<string, string> {
  const written = join(course, modulesFolder);
  if (!statSync(written, { throwIfNoEntry: false })?.isDirectory()) return new Map();
  const folder = realpathSync.native(written);
  return new Map(
    readdirSync(folder)
      .sort()
      .flatMap((file) => {
        const name = moduleFile.exec(file)?.[1];
        const path = join(folder, file).replaceAll(sep, "/");
        const isModule = name !== undefined && statSync(path, { throwIfNoEntry: false })?.isFile();
        return isModule ? [[coursePrefix + name, path] as const] : [];
      }),
  );
}

/** Whether a changed file of the course may change its modules. Installing a package changes the manifest or a lock file. */
export const concernsModules = (path: string): boolean =>
  [modulesFolder, "package.json", "package-lock.json", "pnpm-lock.yaml", "yarn.lock"].includes(
    path.split("/")[0]!,
  );
