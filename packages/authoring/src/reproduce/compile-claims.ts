import { dirname } from "node:path";
import { pathToFileURL } from "node:url";
import { moduleName } from "@lightcone/notebook/module-names";
import { build, type PluginBuild } from "esbuild";

/** Compiles a module of claims with its imports. The result is a data URL, so it also identifies the code in the cache. */
export async function compileClaims(path: string): Promise<string> {
  const url = JSON.stringify(pathToFileURL(path).href);
  const { outputFiles } = await build({
    entryPoints: [path],
    absWorkingDir: dirname(path),
    bundle: true,
    format: "esm",
    platform: "node",
    target: "node20.19",
    tsconfigRaw: {},
    define: { "import.meta.url": url },
    banner: {
      js: `import { createRequire as __createRequire } from "node:module"; const require = __createRequire(${url});`,
    },
    footer: { js: `//# sourceURL=${pathToFileURL(path).href}` },
    write: false,
    logLevel: "silent",
    plugins: [{ name: "lightcone", setup: resolveLibrary }],
  });
  return `data:text/javascript;base64,${Buffer.from(outputFiles[0]!.contents).toString("base64")}`;
}

/** Claims use the running command's modules, wherever the course is. */
function resolveLibrary(bundle: PluginBuild): void {
  bundle.onResolve({ filter: /^@?lightcone\// }, async ({ path, kind, pluginData }) => {
    if (pluginData === "own") return undefined;
    const found = await bundle.resolve(moduleName(path), {
      kind,
      resolveDir: import.meta.dirname,
      pluginData: "own",
    });
    return /\.m?js$/.test(found.path) ? { path: pathToFileURL(found.path).href, external: true } : found;
  });
}
