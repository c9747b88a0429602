// @ts-check
/**
 * Bundles Monaco and its workers with esbuild. Next only copies and names the finished scripts: Monaco's thousand modules would
 * take a fifth of its build. `load-monaco.ts` in the components says why the workers need this too.
 */
import { build } from "esbuild";
import { fileURLToPath, pathToFileURL } from "node:url";

const workers = {
  "typescript-worker": "monaco-editor/language/typescript/ts.worker",
  "editor-worker": "monaco-editor/editor/editor.worker",
};

/** @returns {Promise<Record<string, string>>} The files that replace Monaco's modules, from the folder of the site. */
export async function bundleMonaco() {
  const common = {
    outdir: fileURLToPath(new URL("dist", import.meta.url)),
    bundle: true,
    minify: true,
    target: "es2022",
    logLevel: /** @type {const} */ ("error"),
  };
  await Promise.all([
    build({
      ...common,
      entryPoints: workers,
      plugins: [{ name: "shorter types of the browser", setup: shortenBrowserTypes }],
    }),
    build({
      ...common,
      entryPoints: { "monaco-library": "@lightcone/components/monaco-library" },
      format: "esm",
      loader: { ".ttf": "file" },
      assetNames: "[name]",
    }),
  ]);
  return {
    "#monaco": "./monaco/from-file.js",
    ...Object.fromEntries(
      Object.entries(workers).map(([name, module]) => [module, `./monaco/dist/${name}.js`]),
    ),
  };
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
