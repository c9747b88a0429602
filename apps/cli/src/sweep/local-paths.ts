/**
 * Lets the bundle of a sweep find files from its temporary folder, as `loadService` must. The paths of this machine go into
 * two small modules beside the bundle, so that its hash is the same everywhere.
 */
import { readFile, realpath, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join, relative, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { builtFile } from "@lightcone/authoring/built";
import { type Plugin, transform } from "esbuild";

const fields = ["url", "dirname", "filename"];

const metaModule = (root: string) => `import { dirname, resolve } from "node:path";
import { pathToFileURL } from "node:url";
export default function metaOf(path) {
  const filename = resolve(${JSON.stringify(root)}, path);
  return { filename, dirname: dirname(filename), url: pathToFileURL(filename).href };
}`;

/** esbuild cannot be bundled. Its wrapper also keeps the code of the services, which is part of the sweep's identity. */
const esbuildModule = (
  path: string,
) => `const load = () => import(${JSON.stringify(pathToFileURL(path).href)});
export const services = [];
export async function build(options) {
  const esbuild = await load();
  const result = await esbuild.build(options);
  for (const { path, text } of result.outputFiles ?? [])
    if (path.endsWith(".js")) services.push((await esbuild.transform(text, { minifyWhitespace: true })).code);
  return result;
}`;

/** `root` is the folder of the user's module, and `folder` is that of the bundle. */
export async function localPaths(root: string, folder: string): Promise<Plugin> {
  await writeFile(join(folder, "meta.mjs"), metaModule(root));
  await writeFile(
    join(folder, "esbuild.mjs"),
    esbuildModule(createRequire(import.meta.url).resolve("esbuild")),
  );
  const library = await realpath(dirname(builtFile("index")));
  return {
    name: "local-paths",
    setup(bundler) {
      bundler.onResolve({ filter: /^sweep:meta$/ }, () => ({ path: "./meta.mjs", external: true }));
      bundler.onResolve({ filter: /^esbuild$/ }, ({ kind }) =>
        kind === "dynamic-import" ? { path: "./esbuild.mjs", external: true } : undefined,
      );
      bundler.onLoad({ filter: /\.m?[jt]s$/ }, ({ path }) =>
        path.startsWith(library + sep) || relative(root, path).includes("node_modules")
          ? undefined
          : withOwnMeta(path, root),
      );
    },
  };
}

async function withOwnMeta(path: string, root: string) {
  const source = await readFile(path, "utf8");
  if (!source.includes("import.meta")) return undefined;
  const name = JSON.stringify(relative(root, path).replaceAll(sep, "/"));
  const result = await transform(source, {
    loader: path.endsWith("ts") ? "ts" : "js",
    define: Object.fromEntries(fields.map((field) => [`import.meta.${field}`, `__meta.${field}`])),
    banner: `import __metaOf from "sweep:meta"; const __meta = __metaOf(${name});`,
    sourcefile: path,
    sourcemap: "inline",
  }).catch(() => undefined); // the bundler reports a syntax error with its place
  return result && { contents: result.code };
}
