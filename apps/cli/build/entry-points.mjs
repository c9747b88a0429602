// @ts-check
/**
 * Declares the API of the package `lightcone`: `simulation/draft` in the list lets programs import `lightcone/simulation/draft`. What a
 * workspace package exports beyond this list is internal. After a change, run `npm run generate`.
 */
import { posix } from "node:path";
import { locateLayer, manifestOf } from "./sources.mjs";

/** The entry points that the manual describes. The name `.` stands for `lightcone` itself. */
const published = [
  ".",
  "simulation",
  "simulation/draft",
  "services",
  "checkers",
  "checkers/drill",
  "checkers/examine",
  "checkers/impossibility",
  "checkers/judge",
  "checkers/raft",
  "checkers/transactions",
  // A pattern, because a protocol exists to be imported: the package `protocols` exports each one as `src/NAME/index.ts`.
  "protocols/*",
  "protocols/claims",
  "matrix",
  "diagrams",
  "node",
];

/**
 * The entry points with a source of their own. Every other one is the workspace's module `@lightcone/NAME`.
 * @type {Readonly<Record<string, string>>}
 */
const ownSources = {
  ".": "apps/cli/src/root.ts",
  matrix: "packages/protocols/matrix/index.ts",
  node: "apps/cli/src/node/index.ts",
};

/** @typedef {object} Module
 * @property {string} name Such as `simulation/draft`, which this repository imports as `@lightcone/simulation/draft`.
 * @property {string} source The path of its source from the root of the workspace, with slashes.
 */

/** The modules that programs can import from the package. */
export const entryPoints = () => published.flatMap(modulesNamed);

/** @param {string} name An item of `published`. @returns {Module[]} */
function modulesNamed(name) {
  const source = ownSources[name];
  if (source !== undefined) return [{ name, source }];
  const found = modulesOf(name.replace(/\/.*/, "")).filter((module) =>
    name === "protocols/*" ? isProtocol(module) : module.name === name,
  );
  if (found.length === 0)
    throw new Error(
      `The entry point ${specifierOf(name)} has no source. Export @lightcone/${name} from its package, ` +
        "or add it to `ownSources` in apps/cli/build/entry-points.mjs.",
    );
  return found;
}

/** The modules that a workspace package exports to the others. @param {string} layer @returns {Module[]} */
export const modulesOf = (layer) =>
  Object.entries(manifestOf(layer).exports)
    .filter(([, file]) => /\.(ts|mjs)$/.test(file))
    .map(([path, file]) => ({ name: posix.join(layer, path), source: posix.join(locateLayer(layer), file) }));

/** Whether the pattern `protocols/*` covers a module. @param {Module} module */
export const isProtocol = ({ name, source }) =>
  name.startsWith("protocols/") && source === `packages/${name.replace("/", "/src/")}/index.ts`;

/** What a program writes to import an entry point. @param {string} name */
export const specifierOf = (name) => posix.join("lightcone", name);

/** An entry point's key in the `exports` of the package. @param {string} name */
export const subpathOf = (name) => (name === "." ? name : `./${name}`);

/** An entry point's place in `dist/lib`, without an extension. @param {string} name */
export const builtNameOf = (name) => (name === "." ? "index" : name);

/**
 * More modules of the package, by their places in `dist/lib`: the command and the first modules of its threads and processes. Each
 * finds the others beside it.
 */
export const inside = {
  lightcone: "apps/cli/src/lightcone.ts",
  main: "apps/cli/src/main.ts", // tests call the command without a process
  recorder: "apps/cli/src/dev/recorder.ts",
  thread: "packages/authoring/src/execute/thread.ts",
  "stage-thread": "packages/authoring/src/labs/stage-thread.ts",
  "history-thread": "apps/cli/src/histories/history-thread.ts",
  "explorer-thread": "apps/cli/src/node/explorer-thread.ts",
  parts: "packages/authoring/src/execute/parts.ts",
  "answer-process": "packages/authoring/src/contained/answer-process.ts",
  "answer-realm": "packages/authoring/src/contained/answer-realm.ts",
  autograder: "packages/authoring/src/grade/gradescope/autograder.ts",
  compute: "packages/authoring/src/reproduce/compute.ts",
  "compute-entry": "packages/authoring/src/matrix/compute-entry.ts",
  server: "packages/site-builder/src/render/server.mjs",
  library: "packages/cells/src/library/library.ts",
};

/** The path of a module's declarations, from that of its source. @param {string} source */
export const declarationsOf = (source) =>
  source.replace(/\.(ts|mjs)$/, (end) => (end === ".ts" ? ".d.ts" : ".d.mts"));
