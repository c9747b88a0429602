// @ts-check
/** Lists the modules of the package `lightcone`. */
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { root } from "./places.mjs";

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
  "authoring",
];

/** Only the site uses the first one, which compiles lessons, and only the command uses the second one. */
const excluded = ["@lightcone/lessons/compile", "@lightcone/authoring/command"];

/** @typedef {object} EntryPoint
 * @property {string} name Such as `simulation/parts`, for programs that import `lightcone/simulation/parts`.
 * @property {string} inner The name in this repository, such as `@lightcone/simulation/parts`.
 * @property {string} source The path of its source from the root of the workspace, with slashes.
 */

/**
 * The modules that programs can import from the package.
 * @returns {EntryPoint[]}
 */
export const entryPoints = () =>
  published.flatMap((layer) => {
    const folder = `packages/${layer}`;
    /** @type {{ name: string, exports: Record<string, string> }} */
    const manifest = JSON.parse(readFileSync(join(root, folder, "package.json"), "utf8"));
    return Object.entries(manifest.exports)
      .filter(([, file]) => file.endsWith(".ts"))
      .map(([door, file]) => ({
        name: posix.join(layer, door),
        inner: posix.join(manifest.name, door),
        source: posix.join(folder, file),
      }))
      .filter(({ inner }) => !excluded.includes(inner));
  });

/**
 * More modules of the package, by their places in `dist/lib`: the command and the first modules of its threads and processes. Each
 * finds the others beside it.
 */
export const inside = {
  lightcone: "packages/authoring/bin/lightcone.mjs",
  recorder: "packages/cli/src/dev/recorder.ts",
  thread: "packages/authoring/src/execute/thread.ts",
  "history-thread": "packages/cli/src/histories/history-thread.ts",
  "explorer-thread": "packages/cli/src/node/explorer-thread.ts",
  parts: "packages/authoring/src/execute/parts.ts",
  "answer-process": "packages/authoring/src/contained/answer-process.mjs",
  "answer-realm": "packages/authoring/src/contained/answer-realm.mjs",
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
