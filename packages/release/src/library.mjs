// @ts-check
/** Compiles the modules of the package. */
import { cp, mkdir, readFile, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join, posix, relative, resolve, sep } from "node:path";
import { build } from "esbuild";
import { declarationsOf, entryPoints, inPackage, inside } from "./entry-points.mjs";
import { made, root } from "./places.mjs";

const require = createRequire(join(root, "packages/authoring/package.json"));

/** Third-party packages that find their own files, so the package contains a copy of each, with only the files that run. */
const whole = {
  esbuild: ["lib/main.js", "LICENSE.md"],
  tinypool: ["dist", "LICENSE"],
  react: ["cjs/react.production.js", "cjs/react-jsx-runtime.production.js", "LICENSE"],
  "react-dom": ["cjs/react-dom.production.js", "cjs/react-dom-server-legacy.node.production.js", "LICENSE"],
};

/** The dependencies of the package, which npm installs beside it. */
const installed = ["typescript"];

/**
 * Compiles all modules together, so that each class exists once, whichever entry points a program imports.
 * @returns {Promise<string[]>} The sources that the modules were made from, from the root of the workspace.
 */
export async function buildLibrary() {
  const points = entryPoints();
  const entries = [
    ...Object.entries(inside).map(([out, source]) => ({ out, in: join(root, source) })),
    ...points.map(({ name, source }) => ({ out: name, in: join(root, source) })),
  ];
  const { metafile } = await build({
    entryPoints: entries,
    external: [...Object.keys(whole), ...installed],
    // Of the two builds of this package, only the one for browsers consists of ES modules. Both do the same.
    alias: { yaml: join(dirname(findManifest("yaml")), "browser/index.js") },
    absWorkingDir: root,
    outdir: made.lib,
    outExtension: { ".js": ".mjs" },
    chunkNames: "shared-[hash]",
    bundle: true,
    splitting: true,
    format: "esm",
    platform: "node",
    mainFields: ["module", "main"], // ES modules, of which only the used parts are kept
    target: "node20.19",
    tsconfigRaw: {},
    sourcemap: true,
    metafile: true,
    legalComments: "none", // `notices.txt` has all licenses
    logLevel: "warning",
    plugins: [{ name: "folders of the package", setup: replaceModules }],
  });
  await shortenMaps(Object.keys(metafile.outputs).map((path) => join(root, path)));
  for (const [name, files] of Object.entries(whole)) await copyPackage(name, files);
  await addInnerNames(points);
  return Object.keys(metafile.inputs);
}

/** Modules that know the folders of this repository, and those that take their places in the package. */
const replaced = new Map(
  [
    ["packages/site-builder/src/folders.ts", "folders.mjs"],
    ["packages/cli/src/installation.mjs", "installation.mjs"],
    ["packages/authoring/src/compiled/load-command.mjs", "load-command.mjs"],
  ].map(([path = "", name = ""]) => [join(root, path), join(root, "packages/release/src/installed", name)]),
);

/** @param {import("esbuild").PluginBuild} bundle */
function replaceModules(bundle) {
  bundle.onResolve({ filter: /^\.{1,2}\/.*\.(mjs|ts)$/ }, ({ path, resolveDir }) => {
    const found = replaced.get(resolve(resolveDir, path));
    return found === undefined ? undefined : { path: found };
  });
}

/**
 * Removes third-party sources from the source maps, which would otherwise be larger than all code.
 * @param {readonly string[]} files
 */
async function shortenMaps(files) {
  for (const file of files.filter((path) => path.endsWith(".map"))) {
    /** @type {{ sources: string[], sourcesContent: (string | null)[] }} */
    const map = JSON.parse(await readFile(file, "utf8"));
    const sourcesContent = map.sourcesContent.map((text, i) =>
      map.sources[i]?.includes("node_modules/") ? null : text,
    );
    await writeFile(file, JSON.stringify({ ...map, sourcesContent }));
  }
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

/**
 * The library of the cells loads modules by their names in this repository. Each of these names leads to the compiled module.
 * @param {readonly import("./entry-points.mjs").EntryPoint[]} points
 */
async function addInnerNames(points) {
  /** @type {Map<string, Record<string, { types: string, default: string }>>} */
  const packages = new Map();
  for (const { name, inner, source } of points) {
    const owner = inner.split("/").slice(0, 2).join("/");
    const folder = join(made.packages, owner);
    const door = posix.relative(owner, inner);
    const file = door === "" ? "index" : door;
    const place = join(folder, file);
    /** @param {string} target */
    const from = (target) => JSON.stringify(relative(dirname(place), target).split(sep).join("/"));
    await mkdir(dirname(place), { recursive: true });
    await writeFile(`${place}.mjs`, `export * from ${from(join(made.lib, `${name}.mjs`))};\n`);
    const types = join(made.types, inPackage(declarationsOf(source))).replace(/\.d\.ts$/, ".js");
    await writeFile(`${place}.d.mts`, `export * from ${from(types)};\n`);
    const conditions = { types: `./${file}.d.mts`, default: `./${file}.mjs` };
    packages.set(owner, { ...packages.get(owner), [door === "" ? "." : `./${door}`]: conditions });
  }
  for (const [name, exports] of packages)
    await writeJson(join(made.packages, name, "package.json"), { name, type: "module", exports });
}

/** @param {string} path @param {unknown} value */
async function writeJson(path, value) {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, `${JSON.stringify(value, null, 2)}\n`);
}
