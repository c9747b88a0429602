/**
 * The layers of the workspace: the platform of each, and the layers that it may import.
 * Lint enforces this table, the tidy tests compare every package with it, and the README shows the imports.
 *
 * @typedef {"pure" | "browser" | "node"} Platform
 * `pure` runs anywhere: no DOM, no Node, no clock, no randomness.
 *
 * @typedef {object} Layer
 * @property {string} folder Its path from the workspace's root.
 * @property {Platform} platform
 * @property {readonly string[]} imports The layers that its sources may import, besides `base`.
 * @property {readonly string[]} [development] More layers, which only its tests and claims may import.
 */

/** @type {Readonly<Record<string, Layer>>} */
export const layers = {
  base: { folder: "packages/base", platform: "pure", imports: [] },
  simulation: { folder: "packages/simulation", platform: "pure", imports: [] },
  protocols: {
    folder: "packages/protocols",
    platform: "pure",
    imports: ["simulation"],
    // Claims and tests may need a checker. The code that learners import does not.
    development: ["checkers"],
  },
  services: {
    folder: "packages/services",
    platform: "pure",
    imports: ["simulation"],
    development: ["checkers"],
  },
  histories: { folder: "packages/histories", platform: "pure", imports: ["simulation"] },
  checkers: { folder: "packages/checkers", platform: "pure", imports: ["histories", "simulation"] },
  matrix: {
    folder: "packages/matrix",
    platform: "pure",
    imports: ["protocols", "checkers", "simulation"],
  },
  notebook: { folder: "packages/notebook", platform: "pure", imports: [] },
  // It runs cells with any library, so a lint rule lets it import only the arithmetic of the simulation and the compiler of services.
  runtime: { folder: "packages/runtime", platform: "pure", imports: ["notebook", "services", "simulation"] },
  diagrams: {
    folder: "packages/diagrams",
    platform: "pure",
    imports: ["checkers", "histories", "simulation"],
  },
  opponent: {
    folder: "packages/opponent",
    platform: "pure",
    imports: ["diagrams", "checkers", "simulation"],
  },
  sandbox: { folder: "packages/sandbox", platform: "browser", imports: ["runtime"] },
  lessons: { folder: "packages/lessons", platform: "node", imports: ["notebook"] },
  "notebook-files": {
    folder: "packages/notebook-files",
    platform: "browser",
    imports: ["diagrams", "lessons", "notebook", "runtime"],
  },
  components: {
    folder: "packages/components",
    platform: "browser",
    imports: ["sandbox", "opponent", "diagrams", "lessons", "notebook", "notebook-files"],
    // Tests compare a notebook's output with that of the runtime, and play games, without a browser.
    development: ["runtime", "cell-library"],
  },
  "cell-library": {
    folder: "packages/cell-library",
    platform: "pure",
    imports: ["opponent", "matrix", "protocols", "services", "checkers", "simulation"],
    // Its tests run cells in the same runtime as readers do.
    development: ["notebook", "runtime"],
  },
  content: {
    folder: "content",
    platform: "pure",
    imports: ["cell-library", "matrix", "protocols", "services", "checkers", "simulation"],
  },
  authoring: {
    folder: "packages/authoring",
    platform: "node",
    imports: [
      "lessons",
      "runtime",
      "notebook",
      "opponent",
      "diagrams",
      "matrix",
      "protocols",
      "checkers",
      "simulation",
    ],
  },
  "site-builder": {
    folder: "packages/site-builder",
    platform: "node",
    imports: ["cell-library", "lessons", "sandbox"],
    // A test gives the root module to the compiler of the editor.
    development: ["notebook"],
  },
  processes: {
    folder: "packages/processes",
    platform: "node",
    imports: ["diagrams", "histories", "simulation"],
    development: ["protocols"],
  },
  cli: {
    folder: "packages/cli",
    platform: "node",
    imports: [
      "authoring",
      "processes",
      "site-builder",
      "lessons",
      "notebook",
      "diagrams",
      "checkers",
      "histories",
      "services",
      "simulation",
    ],
    development: ["protocols"],
  },
  site: {
    folder: "apps/site",
    platform: "browser",
    imports: ["components", "lessons", "cell-library", "sandbox", "site-builder"],
    // Its tests run the examples of the docs as cells.
    development: ["runtime", "notebook"],
  },
  recorder: {
    folder: "packages/recorder",
    platform: "node",
    imports: ["protocols", "histories", "simulation"],
  },
  // It makes the package `lightcone` from everything that a user needs.
  release: {
    folder: "packages/release",
    platform: "node",
    imports: ["cli", "cell-library", "content", "site", "site-builder"],
  },
  bench: {
    folder: "packages/bench",
    platform: "node",
    imports: [
      "authoring",
      "cell-library",
      "cli",
      "config",
      "lessons",
      "notebook",
      "opponent",
      "runtime",
      "sandbox",
      "protocols",
      "services",
      "checkers",
      "simulation",
      "site-builder",
    ],
  },
  "site-e2e": {
    folder: "apps/site-e2e",
    platform: "node",
    imports: ["site", "site-builder"],
    development: ["lessons"],
  },
  config: { folder: "packages/config", platform: "node", imports: [] },
};

/**
 * The layers that a layer may import.
 *
 * @param {string} name
 * @param {{ development: boolean }} options Whether the importer is a test, a benchmark or a configuration file.
 */
export function importableLayers(name, { development }) {
  const layer = layers[name];
  // The tests of `base` import `config`, so even `base` would close a cycle.
  if (!layer || name === "config") return [];
  const extra = development ? [...(layer.development ?? []), "config"] : [];
  return [...new Set(["base", ...layer.imports, ...extra])].filter((other) => other !== name);
}

/**
 * The layer that contains a file; null for a file outside all projects.
 *
 * @param {string} path From the workspace's root, with slashes.
 */
export function layerOf(path) {
  const found = Object.entries(layers).find(([, { folder }]) => path.startsWith(`${folder}/`));
  return found ? { name: found[0], ...found[1] } : null;
}

/** The packages that simulate and check. Their tests need neither the course nor the site, so they have their own part. */
export const corePackages = [
  "base",
  "simulation",
  "histories",
  "checkers",
  "protocols",
  "services",
  "matrix",
  "diagrams",
  "opponent",
];
