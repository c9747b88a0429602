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
 * @property {readonly string[]} [forbidden] Third-party packages that none of its files may import.
 */

/** @type {Readonly<Record<string, Layer>>} */
export const layers = {
  base: { folder: "packages/base", platform: "pure", imports: [] },
  simulation: { folder: "packages/simulation", platform: "pure", imports: [] },
  protocols: {
    folder: "packages/protocols",
    platform: "pure",
    imports: ["simulation"],
    // Claims, the matrix and tests may need a checker. The protocols themselves do not.
    development: ["checkers", "explorer"],
  },
  services: {
    folder: "packages/services",
    platform: "pure",
    imports: ["simulation"],
    development: ["checkers"],
  },
  histories: { folder: "packages/histories", platform: "pure", imports: ["simulation"] },
  explorer: { folder: "packages/explorer", platform: "pure", imports: ["histories", "simulation"] },
  checkers: {
    folder: "packages/checkers",
    platform: "pure",
    imports: ["explorer", "histories", "simulation"],
  },
  contract: {
    folder: "packages/contract",
    platform: "pure",
    imports: ["checkers", "histories", "simulation"],
  },
  diagrams: {
    folder: "packages/diagrams",
    platform: "pure",
    imports: ["contract", "checkers", "histories", "simulation"],
  },
  opponent: {
    folder: "packages/opponent",
    platform: "pure",
    // Code that decides a verdict imports no code that draws.
    imports: ["contract", "checkers", "simulation"],
  },
  games: {
    folder: "packages/games",
    platform: "pure",
    imports: ["opponent", "diagrams", "contract", "checkers", "simulation"],
  },
  sandbox: { folder: "packages/sandbox", platform: "browser", imports: ["cells", "contract"] },
  mdx: { folder: "packages/mdx", platform: "node", imports: ["cells", "contract"] },
  session: {
    folder: "packages/session",
    platform: "browser",
    imports: ["sandbox", "games", "diagrams", "mdx", "cells", "contract"],
    forbidden: ["react", "react-dom"],
  },
  components: {
    folder: "packages/components",
    platform: "browser",
    imports: ["session", "sandbox", "games", "diagrams", "mdx", "cells", "contract"],
  },
  cells: {
    folder: "packages/cells",
    platform: "pure",
    imports: ["games", "protocols", "services", "contract", "checkers", "explorer", "simulation"],
  },
  content: {
    folder: "content",
    platform: "pure",
    imports: ["cells", "protocols", "services", "checkers", "simulation"],
  },
  authoring: {
    folder: "packages/authoring",
    platform: "node",
    imports: ["mdx", "cells", "games", "diagrams", "protocols", "contract", "checkers", "simulation"],
  },
  "site-builder": {
    folder: "packages/site-builder",
    platform: "node",
    imports: ["cells", "mdx", "sandbox"],
  },
  cli: {
    folder: "apps/cli",
    platform: "node",
    imports: [
      "authoring",
      "site-builder",
      "mdx",
      "cells",
      "diagrams",
      "contract",
      "checkers",
      "explorer",
      "histories",
      "services",
      "simulation",
    ],
    development: ["protocols"],
  },
  site: {
    folder: "apps/site",
    platform: "browser",
    imports: ["components", "session", "mdx", "cells", "sandbox", "site-builder", "contract"],
  },
  recorder: {
    folder: "packages/tools/recorder",
    platform: "node",
    imports: ["protocols", "histories", "simulation"],
  },
  // It makes the package `lightcone` from everything that a user needs.
  release: {
    folder: "packages/tools/release",
    platform: "node",
    imports: ["cli", "cells", "content", "site", "site-builder"],
  },
  bench: {
    folder: "packages/tools/bench",
    platform: "node",
    imports: [
      "authoring",
      "cells",
      "cli",
      "config",
      "mdx",
      "games",
      "sandbox",
      "protocols",
      "services",
      "contract",
      "checkers",
      "simulation",
      "site-builder",
    ],
  },
  "site-e2e": {
    folder: "apps/site-e2e",
    platform: "node",
    imports: ["site", "site-builder"],
    development: ["mdx"],
  },
  config: { folder: "packages/tools/config", platform: "node", imports: [] },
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
  "explorer",
  "checkers",
  "protocols",
  "services",
  "contract",
  "diagrams",
  "opponent",
  "games",
];
