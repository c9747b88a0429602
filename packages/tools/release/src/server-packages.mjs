// @ts-check
/**
 * The third-party packages of the compiled site's server. Next bundles most of its code, but copies the "externals" of
 * `next.config.mjs` with all their dependencies, in hundreds of small files.
 */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build, transform } from "esbuild";
import { root } from "./places.mjs";

/** These packages stay as they are, with their dependencies. The server finds esbuild in the folder of the compiled modules. */
const kept = ["next", "react", "react-dom", "shiki"];

/** @typedef {{ entry: string, format: "cjs" | "esm" }} Bundle */

/** The externals whose entry becomes a bundle. @type {Readonly<Record<string, Bundle>>} */
const bundled = {
  "@retorquere/bibtex-parser": { entry: "dist/esm/index.js", format: "esm" },
  "mdx-bundler": { entry: "dist/index.js", format: "cjs" },
  "rehype-pretty-code": { entry: "dist/index.js", format: "esm" },
};

const unbundled = [...kept, "esbuild"];

/** Each of these parts of Shiki becomes one module, which contains the packages that only it depends on. */
const shikiParts = ["@shikijs/core", "@shikijs/engine-javascript"];

/** The names of the third-party packages in a folder. @param {string} folder @returns {string[]} */
export function packagesIn(folder) {
  return readdirSync(folder).flatMap((name) => {
    if (name === "@lightcone") return [];
    return name.startsWith("@") ? readdirSync(join(folder, name)).map((inner) => `${name}/${inner}`) : [name];
  });
}

/** The packages in the server's `node_modules` that no kept package depends on, as paths. @param {string} modules */
export function unneededPackages(modules) {
  const needed = new Set(kept.map((name) => join(modules, name)));
  for (const folder of needed) {
    if (shikiParts.some((name) => folder === join(modules, name))) continue;
    const manifest = join(folder, "package.json");
    if (!existsSync(manifest)) continue; // Next has left it out, because the server does not import it
    for (const name of Object.keys(JSON.parse(readFileSync(manifest, "utf8")).dependencies ?? {})) {
      const nested = join(folder, "node_modules", name);
      needed.add(existsSync(nested) ? nested : join(modules, name));
    }
  }
  const all = packagesIn(modules).map((name) => join(modules, name));
  return new Set(all.filter((folder) => !needed.has(folder)));
}

/**
 * Bundles the externals in place, so that they import only kept packages.
 * @param {string} folder Next gives each external a folder here, whose name ends with a hash.
 * @returns {Promise<string[]>} The sources of the bundles, from the root of the workspace.
 * @throws {Error} for an unknown external, whose dependencies would be missing.
 */
export async function bundleExternals(folder) {
  const sources = [];
  for (const copy of packagesIn(folder)) {
    const name = copy.replace(/-[\da-f]+$/, "");
    if (unbundled.includes(name)) continue;
    const bundle = bundled[name];
    if (bundle === undefined)
      throw new Error(`The server imports ${name}. Keep it or bundle it in server-packages.mjs.`);
    sources.push(...(await bundleEntry(name, join(folder, copy), bundle)));
  }
  return sources;
}

/**
 * Bundles the parts of Shiki in place.
 * @param {string} modules
 * @returns {Promise<string[]>} The sources of the bundles, from the root of the workspace.
 */
export async function bundleShiki(modules) {
  const sources = [];
  for (const name of shikiParts) {
    const copy = join(modules, name);
    rmSync(join(copy, "dist"), { recursive: true });
    sources.push(...(await bundleEntry(name, copy, { entry: "dist/index.mjs", format: "esm" })));
  }
  return sources;
}

/**
 * Replaces the entry in the copy of a package by a bundle, and returns the bundle's sources.
 * @param {string} name
 * @param {string} copy
 * @param {Bundle} bundle
 */
async function bundleEntry(name, copy, { entry, format }) {
  const { metafile } = await build({
    entryPoints: [join(root, "node_modules", name, entry)],
    outfile: join(copy, entry),
    external: unbundled,
    absWorkingDir: root,
    bundle: true,
    minify: true,
    format,
    platform: "node",
    target: "node26",
    metafile: true,
    legalComments: "none", // `notices.txt` has all licenses
    logLevel: "warning",
  });
  return Object.keys(metafile.inputs);
}

/** Removes the comments and the indentation of Next's own modules, a third of their size. Names stay. @param {string} modules */
export async function shrinkNext(modules) {
  const folder = join(modules, "next/dist");
  for (const path of readdirSync(folder, { recursive: true, encoding: "utf8" })) {
    const file = join(folder, path);
    if (path.startsWith("compiled") || !path.endsWith(".js")) continue;
    const options = { minifyWhitespace: true, lineLimit: 120 }; // Node prints the line of an uncaught error
    writeFileSync(file, (await transform(readFileSync(file), options)).code);
  }
}

/** Minifies the server's own chunks, which the site's build leaves readable to save time. @param {string} folder */
export async function minifyChunks(folder) {
  for (const path of readdirSync(folder, { recursive: true, encoding: "utf8" })) {
    const file = join(folder, path);
    if (!path.endsWith(".js")) continue;
    const { code } = await transform(readFileSync(file), {
      minify: true,
      legalComments: "none",
      target: "node26",
    });
    writeFileSync(file, code);
  }
}
