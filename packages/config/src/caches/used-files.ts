/** Finds the files of the workspace that some modules use. All paths begin at the root, and have slashes. */
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { build, type Plugin } from "esbuild";
import { layerOf } from "../../layers.mjs";
import { root } from "../root.ts";

const onlyOurs: Plugin = {
  name: "only the workspace",
  setup: (bundler) =>
    bundler.onResolve({ filter: /^[^.#]/ }, ({ path }) =>
      path.startsWith("@lightcone/") ? undefined : { external: true },
    ),
};

/**
 * Reads the modules once. The returned function takes some of them, and lists the `files` that they import, directly or not,
 * or name by a relative path.
 */
export async function traceModules(modules: readonly string[], files: readonly string[]) {
  const { metafile } = await build({
    stdin: { contents: modules.map((path) => `import "./${path}";`).join("\n"), resolveDir: root },
    absWorkingDir: root,
    plugins: [onlyOurs],
    loader: { ".css": "empty" },
    bundle: true,
    format: "esm",
    metafile: true,
    write: false,
    logLevel: "silent",
  });
  const known = new Set(files);
  const read = Object.keys(metafile.inputs).filter((path) => known.has(path));
  const named = new Map(read.map((path) => [path, filesNamedIn(path, files)]));
  return (first: readonly string[]): string[] => {
    const imported = new Set(first);
    for (const module of imported)
      for (const { path } of metafile.inputs[module]?.imports ?? [])
        imported.add(path.replace(/ with \{.*/, ""));
    const used = [...imported].flatMap((path) => [path, ...(named.get(path) ?? [])]);
    return [...new Set(used)].filter((path) => known.has(path));
  };
}

const relativePath =
  /(?<=import\.meta\.dirname, ")[^"]+(?="\))|(?<=new URL\(")[^"]+(?=", import\.meta\.url)/g;

/** A folder stands for its files only if it belongs to another project. Otherwise it usually just begins a longer path. */
function filesNamedIn(module: string, files: readonly string[]): string[] {
  return (readFileSync(join(root, module), "utf8").match(relativePath) ?? []).flatMap((text) => {
    const path = posix.join(module, "..", text);
    const folder = posix.join(path, "/");
    const owner = layerOf(folder);
    const isForeign = owner !== null && owner.name !== layerOf(module)?.name;
    return files.filter((file) => file === path || (isForeign && file.startsWith(folder)));
  });
}
