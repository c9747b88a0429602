// @ts-check
/** Lists the modules of the package `lightcone`. */
import { posix } from "node:path";
import { manifestOf } from "./sources.mjs";

/** Our packages that any program can use. The others need a browser, or serve the development of this repository. */
const published = [
  "simulation",
  "checkers",
  "protocols",
  "matrix",
  "notebook",
  "runtime",
  "diagrams",
  "lessons",
];

/** Only the site compiles lessons. */
const excluded = ["@lightcone/lessons/compile"];

/** @typedef {object} EntryPoint
 * @property {string} name Such as `simulation/parts`, for programs that import `lightcone/simulation/parts`.
 * @property {string} inner The name in this repository, such as `@lightcone/simulation/parts`.
 * @property {string} source The path of its source from the root of the workspace, with slashes.
 */

/**
 * The modules that programs can import from the package.
 * @returns {EntryPoint[]}
 */
export const entryPoints = () => [
  ...published.flatMap(entryPointsOf).filter(({ inner }) => !excluded.includes(inner)),
  { name: "authoring", inner: "@lightcone/authoring", source: "packages/cli/src/authoring.ts" },
  { name: "node", inner: "@lightcone/node", source: "packages/cli/src/node/index.ts" },
];

/** @param {string} layer @returns {EntryPoint[]} */
export function entryPointsOf(layer) {
  const folder = `packages/${layer}`;
  const { name, exports } = manifestOf(layer);
  return Object.entries(exports)
    .filter(([, file]) => file.endsWith(".ts"))
    .map(([path, file]) => ({
      name: posix.join(layer, path),
      inner: posix.join(name, path),
      source: posix.join(folder, file),
    }));
}

/**
 * More modules of the package, by their places in `dist/lib`: the command and the first modules of its threads and processes. Each
 * finds the others beside it.
 */
export const inside = {
  lightcone: "packages/cli/src/lightcone.ts",
  recorder: "packages/cli/src/dev/recorder.ts",
  thread: "packages/authoring/src/execute/thread.ts",
  "history-thread": "packages/cli/src/histories/history-thread.ts",
  "explorer-thread": "packages/cli/src/node/explorer-thread.ts",
  parts: "packages/authoring/src/execute/parts.ts",
  "answer-process": "packages/authoring/src/contained/answer-process.ts",
  "answer-realm": "packages/authoring/src/contained/answer-realm.ts",
  autograder: "packages/authoring/src/grade/gradescope/autograder.ts",
  compute: "packages/authoring/src/reproduce/compute.ts",
  "compute-entry": "packages/authoring/src/matrix/compute-entry.ts",
  server: "packages/site-builder/src/render/server.mjs",
  library: "packages/cell-library/src/library.ts",
};

/** The path of a source or declaration in the package, from its path in the workspace. @param {string} path */
export const inPackage = (path) => path.replace(/^packages\//, "");

/** The path of a module's declarations, from that of its source. @param {string} source */
export const declarationsOf = (source) =>
  source.replace(/\.(ts|mjs)$/, (end) => (end === ".ts" ? ".d.ts" : ".d.mts"));
