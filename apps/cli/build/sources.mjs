// @ts-check
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

export const root = join(import.meta.dirname, "../../..");

/** The folder of the command, or of a package that it depends on. @param {string} layer */
export const locateLayer = (layer) => (layer === "cli" ? "apps/cli" : `packages/${layer}`);

/**
 * @param {string} layer
 * @returns {{ name: string, version: string, exports: Record<string, string>, dependencies?: Record<string, string> }}
 */
export const manifestOf = (layer) =>
  JSON.parse(readFileSync(join(root, locateLayer(layer), "package.json"), "utf8"));

/** The package of the command, and all workspace packages that it depends on. */
export function commandLayers() {
  const layers = new Set(["cli"]);
  for (const layer of layers)
    for (const name of Object.keys(manifestOf(layer).dependencies ?? {}))
      if (name.startsWith("@lightcone/")) layers.add(name.slice("@lightcone/".length));
  return [...layers];
}

/** The files from which the command is built. */
export function sourceFiles() {
  const manifests = ["package.json", "package-lock.json", "node_modules/.package-lock.json"];
  return [
    ...manifests.filter((file) => existsSync(join(root, file))),
    ...commandLayers().flatMap((layer) => sourcesIn(locateLayer(layer))),
  ];
}

const ignored =
  /^(apps|packages)\/[^/]+\/(node_modules|dist|test|test-results|bench|template)$|\/fixtures$|\/\.|\.test(-d)?\.|\.md$/;

/** @param {string} folder @returns {string[]} */
const sourcesIn = (folder) =>
  readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (ignored.test(path)) return [];
    return entry.isDirectory() ? sourcesIn(path) : [path];
  });

/** Identifies a build. It covers types too, because cached type errors depend on them. */
export function sourceHash() {
  const hash = createHash("sha256");
  for (const file of sourceFiles()) hash.update(`\0${file}\0`).update(readFileSync(join(root, file)));
  return hash.digest("hex").slice(0, 20);
}
