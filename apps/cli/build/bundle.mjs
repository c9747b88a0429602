// @ts-check
import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { build } from "esbuild";
import { builtNameOf, entryPoints, inside } from "./entry-points.mjs";
import { root } from "./sources.mjs";

const { resolve } = createRequire(join(root, "packages/mdx/package.json"));

/**
 * Compiles the command and all entry points into `dist/lib`, for a clone or for the package. They share their chunks, so each class
 * exists once.
 * @param {string} dist
 * @param {string} hash The key under which this build caches results.
 * @param {Pick<import("esbuild").BuildOptions, "plugins" | "sourcemap">} [options]
 */
export async function bundle(dist, hash, options) {
  // The library loads the opponent by its name, like the modules of cells.
  const opponent = { name: "diagrams/opponent", source: "packages/games/src/index.ts" };
  const points = [...entryPoints(), opponent];
  const { metafile } = await build({
    entryPoints: {
      ...inside,
      ...Object.fromEntries(points.map(({ name, source }) => [builtNameOf(name), source])),
    },
    external: ["esbuild", "tinypool", "react", "react-dom", "typescript"], // they look for their own files
    alias: {
      // Of the two builds of this package, only the one for browsers consists of ES modules. Both do the same.
      yaml: join(dirname(resolve("yaml/package.json")), "browser/index.js"),
      // The default build reads `process.env` at every change of an array, and cells have no `process`.
      immer: join(dirname(resolve("immer/package.json")), "dist/immer.production.mjs"),
    },
    define: { BUILD_HASH: JSON.stringify(hash) },
    absWorkingDir: root,
    outdir: join(dist, "lib"),
    outExtension: { ".js": ".mjs" },
    chunkNames: "shared-[hash]",
    bundle: true,
    splitting: true,
    format: "esm",
    platform: "node",
    mainFields: ["module", "main"], // ES modules, of which only the used parts are kept
    target: "node26",
    tsconfigRaw: {},
    metafile: true,
    legalComments: "none", // `notices.txt` has all licenses
    logLevel: "warning",
    ...options,
  });
  await addFormulaStyles(dist);
  const syntax = await addMdxSyntax(dist);
  return { ...metafile, inputs: { ...metafile.inputs, ...syntax.inputs } };
}

/** Writes one file without imports, which the language server of MDX can `require`. @param {string} dist */
async function addMdxSyntax(dist) {
  const { metafile } = await build({
    entryPoints: ["packages/mdx/src/editor/mdx-syntax.ts"],
    absWorkingDir: root,
    outfile: join(dist, "lib/mdx-syntax.cjs"),
    bundle: true,
    format: "cjs",
    // Older servers call the module itself, and newer ones its `default`.
    footer: { js: "module.exports = Object.assign(module.exports.default, module.exports);" },
    platform: "node",
    tsconfigRaw: {},
    metafile: true,
    minify: true,
    logLevel: "warning",
  });
  return metafile;
}

/** Writes KaTeX's style sheet with its fonts inside, for exams. @param {string} dist */
async function addFormulaStyles(dist) {
  const file = resolve("katex/dist/katex.min.css");
  const styles = readFileSync(file, "utf8").replace(
    /src:url\(([^)]+\.woff2)\)[^;}]*/g,
    (_, font) => `src:url(data:font/woff2;base64,${readFileSync(join(dirname(file), font), "base64")})`,
  );
  await writeFile(join(dist, "lib/KaTeX_styles.css"), styles);
}
