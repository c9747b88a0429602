/** Finds the files of the workspace that some modules use. All paths begin at the root, and have slashes. */
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { build, type Metafile, type Plugin } from "esbuild";
import { layerOf } from "../../layers.mjs";
import { root } from "../root.ts";

/**
 * Reads the modules once. The returned function takes some of them, and lists the `files` that they import or name by a path,
 * directly or not. A named module counts with its imports, because a bundler, a worker or a process may load it.
 */
export async function traceModules(modules: readonly string[], files: readonly string[]) {
  const known = new Set(files);
  const loads = new Map<string, string[]>();
  const reads = new Map<string, string[]>();
  let unread = modules;
  while (unread.length > 0) {
    for (const [module, { imports }] of Object.entries(await importsOf(unread))) {
      if (!known.has(module) || loads.has(module)) continue;
      const paths = pathsIn(module);
      const named = paths.filter((path) => known.has(path));
      const imported = imports.map(({ path }) => path.replace(/ with \{.*/, ""));
      loads.set(module, [...imported.filter((path) => known.has(path)), ...named.filter(isOurModule)]);
      reads.set(module, [...named, ...paths.flatMap((path) => filesInFolder(path, module, files))]);
    }
    unread = [...new Set([...loads.values()].flat())].filter((path) => isOurModule(path) && !loads.has(path));
  }

  return (first: readonly string[], { ignoresImportedStyles = false } = {}): string[] => {
    const loaded = new Set(first);
    for (const module of loaded)
      for (const path of loads.get(module) ?? [])
        if (!(ignoresImportedStyles && path.endsWith(".css"))) loaded.add(path);
    return [...new Set([...loaded].flatMap((path) => [path, ...(reads.get(path) ?? [])]))];
  };
}

/** The files that a guide or a lesson quotes with `from=PATH`. */
export const filesQuotedIn = (page: string): string[] =>
  readFileSync(join(root, page), "utf8").match(/(?<=^```\w+ .*\bfrom=)\S+/gm) ?? [];

/** The code of fixtures and of courses may be broken on purpose, and only the command can resolve its imports. */
const isOurModule = (path: string) =>
  /\.(tsx?|mjs)$/.test(path) && !/\/(fixtures|template)\/|(^|\/)content\/(lessons|labs)\//.test(path);

const onlyOurs: Plugin = {
  name: "only the workspace",
  setup: (bundler) =>
    bundler.onResolve({ filter: /^[^.#]/ }, ({ path }) =>
      path.startsWith("@lightcone/") ? undefined : { external: true },
    ),
};

async function importsOf(modules: readonly string[]): Promise<Metafile["inputs"]> {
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
  return metafile.inputs;
}

const fromModule =
  /(?<=import\.meta\.dirname, ")[^"]+(?="\))|(?<=new URL\(")[^"]+(?=", import\.meta\.url)|(?<=(?<!from |^import |import\()")\.\.?\/[^"]+(?=")/gm;
const fromRoot = /(?<=")(apps|packages|docs)\/[^"]+(?=")/g;

/** The strings that may be paths. Outside of tests, a path from the root is usually for a message, or for one command of many. */
function pathsIn(module: string): string[] {
  const text = readFileSync(join(root, module), "utf8");
  const isOfTests = /\.(test|spec)\.|\/test\//.test(module);
  return [
    ...(text.match(fromModule) ?? []).map((path) => posix.join(module, "..", path)),
    ...(isOfTests ? (text.match(fromRoot) ?? []) : []),
  ];
}

/**
 * A folder stands for its files only if it belongs to another project. Otherwise it usually just begins a longer path.
 * Code that lists a folder is not looking for tests, READMEs or style sheets.
 */
function filesInFolder(path: string, module: string, files: readonly string[]): string[] {
  const folder = posix.join(path, "/");
  const owner = layerOf(folder);
  if (owner === null || owner.name === layerOf(module)?.name) return [];
  const isIgnored = (file: string) => /\.test\.|^content\/test\/|\/README\.md$|\.css$/.test(file);
  return files.filter((file) => file.startsWith(folder) && !isIgnored(file));
}
