// @ts-check
/**
 * Generates the parts of the root's `package.json` that list modules or versions.
 *     node packages/tools/release/src/manifest.mjs          says whether they are up to date
 *     node packages/tools/release/src/manifest.mjs --write  writes them (npm run generate)
 */
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { builtNameOf, declarationsOf, entryPoints, isProtocol, subpathOf } from "@lightcone/cli/entry-points";
import { root } from "./places.mjs";

const { resolve } = createRequire(import.meta.url);
const file = join(root, "package.json");

/** @param {string} path */
const readJson = (path) => JSON.parse(readFileSync(path, "utf8"));

/**
 * The manifest with the current entry points and dependencies. esbuild's own package would run a script during installation, which
 * package managers report or refuse. Therefore `lightcone` contains its code and depends only on its programs, one for each system.
 * @param {string} text
 */
export function currentManifest(text) {
  const { optionalDependencies } = readJson(resolve("esbuild/package.json"));
  const { typescript } = readJson(fileURLToPath(new URL("../package.json", import.meta.url))).dependencies;
  // All protocols together are one entry.
  const exports = Object.fromEntries(
    entryPoints().map((point) => {
      const { name, source } = isProtocol(point)
        ? { name: "protocols/*", source: "packages/protocols/src/*/index.ts" }
        : point;
      const types = `./dist/types/${declarationsOf(source)}`;
      return [subpathOf(name), { types, default: `./dist/lib/${builtNameOf(name)}.mjs` }];
    }),
  );
  const generated = {
    exports: { "./package.json": "./package.json", ...exports },
    dependencies: { typescript },
    optionalDependencies,
  };
  return `${JSON.stringify({ ...JSON.parse(text), ...generated }, null, 2)}\n`;
}

/**
 * The manifest of the built package: without the parts that only serve this repository. Otherwise, npm would report the script `prepare`
 * to everybody who installs the package from a file or from git.
 * @param {string} text
 */
export function releasedManifest(text) {
  const released = JSON.parse(text);
  for (const key of ["scripts", "workspaces", "overrides", "nx"]) delete released[key];
  return `${JSON.stringify(released, null, 2)}\n`;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const text = readFileSync(file, "utf8");
  const isCurrent = text === currentManifest(text);
  if (process.argv.includes("--write")) writeFileSync(file, currentManifest(text));
  else if (!isCurrent) {
    console.error("package.json is out of date: run `npm run generate`.");
    process.exitCode = 1;
  }
}
