// @ts-check
/**
 * Bundles Monaco and its workers with esbuild. Next only copies and names the finished scripts: Monaco's thousand modules would
 * take a fifth of its build. `workers.ts` in the components says why the workers need this too.
 */
import { build } from "esbuild";
import { mkdir, writeFile } from "node:fs/promises";
import { fileURLToPath, pathToFileURL } from "node:url";
import { inSteps, staticImports } from "./in-steps.mjs";

const workers = {
  "typescript-worker": "monaco-editor/language/typescript/ts.worker",
  "editor-worker": "monaco-editor/editor/editor.worker",
};

const common = {
  outdir: fileURLToPath(new URL("dist", import.meta.url)),
  bundle: true,
  target: "es2022",
  logLevel: /** @type {const} */ ("error"),
};

/** @returns {Promise<Record<string, string>>} The files that replace Monaco's modules, from the folder of the site. */
export async function bundleMonaco() {
  await Promise.all([bundleWorkers(), bundleLibrary()]);
  return {
    "#monaco": "./monaco/from-file.js",
    ...Object.fromEntries(
      Object.entries(workers).map(([name, module]) => [module, `./monaco/dist/${name}.js`]),
    ),
  };
}

function bundleWorkers() {
  return build({
    ...common,
    entryPoints: workers,
    minify: true,
    footer: { js: 'postMessage("started");' }, // `workers.ts` waits for this
    plugins: [{ name: "shorter types of the browser", setup: shortenBrowserTypes }],
  });
}

async function bundleLibrary() {
  const { outputFiles } = await build({
    ...common,
    entryPoints: { "monaco-library": "@lightcone/components/monaco-library" },
    format: "esm",
    loader: { ".ttf": "file" },
    assetNames: "[name]",
    plugins: [{ name: "static imports", setup: staticImports }],
    write: false,
  });
  await mkdir(common.outdir, { recursive: true });
  for (const file of outputFiles)
    await writeFile(file.path, file.path.endsWith(".js") ? await inSteps(file.text) : file.contents);
}

/**
 * Removes the doc comments of the DOM and of web workers from the editor's compiler. They weigh 1.6 MB, and cells have neither.
 * The types stay, because a package in a course's modules may refer to them.
 * @param {import("esbuild").PluginBuild} bundler
 */
function shortenBrowserTypes(bundler) {
  bundler.onLoad({ filter: /typescript[\\/]lib[\\/]lib\.js$/ }, async ({ path }) => {
    /** @type {{ libFileMap: Record<string, string> }} */
    const { libFileMap } = await import(pathToFileURL(path).href);
    const files = Object.entries(libFileMap).map(([name, text]) => [
      name,
      /^lib\.(?:dom|webworker)\./.test(name) ? text.replace(/^ *\/\*\*[^]*?\*\/\n?/gm, "") : text,
    ]);
    return { contents: `export const libFileMap = ${JSON.stringify(Object.fromEntries(files))};` };
  });
}
