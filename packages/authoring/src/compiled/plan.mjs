// @ts-check
import { existsSync, readdirSync, readFileSync, realpathSync } from "node:fs";
import { dirname, join, posix, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { claimModules, libraryFile, standardLibrary } from "../course-files.mjs";

/**
 * Describes the contents of a compiled copy.
 *
 * @typedef {object} Plan
 * @property {Readonly<Record<string, string>>} modules The sources to compile, by their places in the copy, without an
 *   extension. Their imports are compiled too.
 * @property {Readonly<Record<string, Readonly<Record<string, string>>>>} doors The `exports` of each package in the copy.
 * @property {readonly string[]} external The third-party packages, which are not compiled.
 * @property {readonly string[]} rules Other files that influence the copy.
 */

/** The package that this file belongs to. */
const authoring = fileURLToPath(new URL("../..", import.meta.url));

/** The module that compiles the sources. */
const compiler = join(authoring, "src/compiled/compile.mjs");

/** The list of third-party packages with their versions, which npm writes after each installation. */
const installed = join(authoring, "../../node_modules/.package-lock.json");

/** The command, the first modules of its threads, and the modules that a memory needs to know. */
const command = {
  cli: "../cli/src/cli.ts",
  lightcone: "../cli/src/main.ts",
  recorder: "../cli/src/dev/recorder.ts",
  thread: "src/execute/thread.ts",
  "history-thread": "../cli/src/histories/history-thread.ts",
  "explorer-thread": "../cli/src/node/explorer-thread.ts",
  parts: "src/execute/parts.ts",
  "answer-process": "src/contained/answer-process.mjs",
  "answer-realm": "src/contained/answer-realm.mjs",
  load: "src/load.ts",
  "type-check": "src/type-check.ts",
  cache: "src/cache/result-cache.ts",
  compute: "src/reproduce/compute.ts",
  "compute-entry": "src/matrix/compute-entry.ts",
};

/**
 * Plans a copy with the command, the modules of a course, and all entry points of the packages that the command uses, because the
 * library of a course imports them by name. All are in one copy, so that they share each class.
 *
 * @param {string | null} course The folder of a course.
 * @returns {Plan | null} Null if a package has third-party packages in its own folder, because a copy would not find them.
 */
export function planCopy(course) {
  const own = readPackage(authoring);
  const packages = Object.keys(own.dependencies)
    .filter(isOurs)
    .map((name) => readPackage(folderOf(name, authoring)));
  const all = [own, ...packages];
  if (all.some(({ folder }) => hasOwnPackages(folder))) return null;

  /** @type {Record<string, string>} */
  const modules = {};
  for (const [place, path] of Object.entries(command)) modules[place] = join(authoring, path);
  /** @type {Record<string, Record<string, string>>} */
  const doors = {};
  for (const { folder, name, exports } of packages)
    for (const [door, path] of Object.entries(exports)) {
      if (!path.endsWith(".ts")) continue;
      const place = door === "." ? "./index" : door;
      modules[posix.join("node_modules", name, place)] = join(folder, path);
      doors[name] = { ...doors[name], [door]: `${place}.mjs` };
    }
  if (course !== null) {
    const library = join(course, libraryFile);
    modules[placeOf(library, course)] = existsSync(library) ? library : standardLibrary;
    for (const path of claimModules(course)) modules[placeOf(path, course)] = path;
  }

  return {
    modules,
    doors,
    external: all.flatMap(({ dependencies }) => Object.keys(dependencies).filter((name) => !isOurs(name))),
    rules: [...all.map(({ folder }) => join(folder, "package.json")), installed, compiler],
  };
}

/**
 * The place of a module of the course in the copy, without an extension.
 *
 * @param {string} path
 * @param {string} course The folder of the course.
 */
export const placeOf = (path, course) =>
  posix.join("course", ...relative(course, path).split(sep)).replace(/\.ts$/, "");

/** @typedef {{ folder: string, name: string, exports: Record<string, string>, dependencies: Record<string, string> }} Package */

/**
 * @param {string} folder
 * @returns {Package}
 */
function readPackage(folder) {
  const {
    name,
    exports = {},
    dependencies = {},
  } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  return { folder, name, exports, dependencies };
}

const isOurs = (/** @type {string} */ name) => name.startsWith("@lightcone/");

/**
 * The folder of a package as Node finds it.
 *
 * @param {string} name
 * @param {string} from
 * @returns {string}
 */
function folderOf(name, from) {
  const link = join(from, "node_modules", name);
  if (existsSync(link)) return realpathSync(link);
  if (dirname(from) === from) throw new Error(`The package "${name}" is not installed: run \`npm install\`.`);
  return folderOf(name, dirname(from));
}

/** Ignores names that begin with a dot: some tools keep their caches there. @param {string} folder */
function hasOwnPackages(folder) {
  const own = join(folder, "node_modules");
  return existsSync(own) && readdirSync(own).some((name) => !name.startsWith("."));
}
