// @ts-check
/** Compiles the modules of the package. */
import { cp, mkdir, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join, resolve, sep } from "node:path";
import { bundle } from "@lightcone/cli/bundle";
import { sourceHash } from "@lightcone/cli/sources";
import { made, root } from "./places.mjs";
import { shortenMap } from "./source-maps.mjs";

const require = createRequire(join(root, "packages/authoring/package.json"));

/** Third-party packages that find their own files, so the package contains a copy of each, with only the files that run. */
const whole = {
  esbuild: ["lib/main.js", "LICENSE.md"],
  tinypool: ["dist", "LICENSE"],
  react: ["cjs/react.production.js", "cjs/react-jsx-runtime.production.js", "LICENSE"],
  "react-dom": ["cjs/react-dom.production.js", "cjs/react-dom-server-legacy.node.production.js", "LICENSE"],
};

/**
 * Builds the command and the entry points, with the folders of the package.
 * @returns {Promise<string[]>} The sources that the modules were made from, from the root of the workspace.
 */
export async function buildLibrary() {
  const metafile = await bundle(made.dist, sourceHash(), {
    sourcemap: true,
    plugins: [{ name: "folders of the package", setup: replaceModules }],
  });
  for (const path of Object.keys(metafile.outputs))
    if (path.endsWith(".map")) await shortenMap(join(root, path));
  for (const [name, files] of Object.entries(whole)) await copyPackage(name, files);
  return Object.keys(metafile.inputs);
}

/** Modules that know the folders of this repository, and those that take their places in the package. */
const replaced = new Map(
  [
    ["packages/site-builder/src/folders.ts", "site-folders.ts"],
    ["packages/authoring/src/course/folders.ts", "cli-folders.ts"],
    ["apps/cli/src/folders.ts", "cli-folders.ts"],
  ].map(([path = "", name = ""]) => [
    join(root, path),
    join(root, "packages/tools/release/src/installed", name),
  ]),
);

/** @param {import("esbuild").PluginBuild} build */
function replaceModules(build) {
  build.onResolve({ filter: /\/folders\.ts$/ }, ({ path, resolveDir }) => {
    const found = replaced.get(resolve(resolveDir, path));
    return found === undefined ? undefined : { path: found };
  });
}

/** @param {string} name @param {readonly string[]} files */
async function copyPackage(name, files) {
  const manifest = findManifest(name);
  const { version, license, type, main, exports } = require(manifest);
  const folder = join(made.packages, name);
  for (const file of files)
    await cp(join(dirname(manifest), file), join(folder, file), {
      recursive: true,
      filter: (path) => !/\.d\.[mc]?ts$/.test(path),
    });
  await writeJson(join(folder, "package.json"), { name, version, license, type, main, exports });
}

/** The path of a package's `package.json`, even if its `exports` hide it. @param {string} name */
function findManifest(name) {
  const inName = `${sep}node_modules${sep}${name}${sep}`;
  const entry = require.resolve(name);
  return join(entry.slice(0, entry.lastIndexOf(inName) + inName.length), "package.json");
}

/** @param {string} path @param {unknown} value */
async function writeJson(path, value) {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, `${JSON.stringify(value, null, 2)}\n`);
}
