/** Bundles a course's modules with their packages. Node and the sandbox run the same resulting scripts. */
import { basename, resolve } from "node:path";
import { build, transform, type BuildFailure, type BuildOptions } from "esbuild";
import type { Loaded } from "@lightcone/mdx/load";
import { coursePrefix } from "@lightcone/cells/module-names";
import { isOurs } from "../types/import-advice.ts";
import { problemsOfFailure } from "./bundle-problems.ts";
import type { CourseModules, ModuleScript } from "../execute/with-modules.ts";
import type { ModuleFiles } from "../course/module-files.ts";
import { entryPrefix, ownFiles } from "./own-files.ts";

const language = {
  target: "es2022",
  minifyWhitespace: true,
  legalComments: "none",
  logLevel: "silent",
} as const;

const options = {
  ...language,
  bundle: true,
  splitting: true, // code that several modules import exists once
  format: "esm",
  platform: "browser",
  outdir: "scripts",
  chunkNames: "shared.[hash]", // the name of a module has no dot
  write: false,
  metafile: true,
  keepNames: true, // outputs show the names of classes and functions
  tsconfigRaw: {},
  supported: { "top-level-await": false },
  // Packages must not find out whether they run in Node or in a worker.
  define: {
    "process.env.NODE_ENV": '"production"',
    "process.env": "{}",
    process: "undefined",
    Buffer: "undefined",
    navigator: "undefined",
    performance: "undefined",
    crypto: "undefined",
    global: "globalThis",
    self: "globalThis",
  },
} as const satisfies BuildOptions;

export async function bundleModules(files: ModuleFiles): Promise<Loaded<CourseModules>> {
  const { plugin, seen } = ownFiles(files);
  const here = { ...options, absWorkingDir: files.folder, plugins: [plugin] };
  const entryPoints = [...files.entries.keys()].map((name) => ({
    in: entryPrefix + name,
    out: name.slice(coursePrefix.length),
  }));
  try {
    const { outputFiles, metafile } = await build({ ...here, entryPoints });
    const outputs = Object.entries(metafile.outputs).filter(([path]) => path.endsWith(".js"));
    const texts = new Map(outputFiles.map(({ path, text }) => [basename(path), text]));
    const scripts = outputs.map(async ([path, { imports }]) => {
      const needs = imports.flatMap(({ path, external }) =>
        external ? [path].filter(isOurs) : [scriptName(path)],
      );
      return [scriptName(path), await scriptOf(texts.get(basename(path))!, [...new Set(needs)])] as const;
    });
    const packageFiles = new Map(
      outputs.map(([path, { inputs }]) => [scriptName(path), findPackageFiles(Object.keys(inputs), files)]),
    );
    return { ok: true, value: { scripts: new Map(await Promise.all(scripts)), packageFiles } };
  } catch (error) {
    const errorsIn = (specifier: string) =>
      build({
        ...here,
        stdin: { contents: `import ${JSON.stringify(specifier)};`, resolveDir: files.folder },
      }).then(() => [], errorsOf);
    return { ok: false, problems: await problemsOfFailure(errorsOf(error), { files, seen, errorsIn }) };
  }
}

function findPackageFiles(inputs: readonly string[], files: ModuleFiles): string[] {
  return inputs
    .filter((path) => !/^(?:<|[^/]{2,}:)/.test(path)) // the bundler's own, such as `(disabled):fs`
    .map((path) => resolve(files.folder, path))
    .filter((path) => files.inside(path) === null);
}

function errorsOf(error: unknown) {
  const { errors } = error as Partial<BuildFailure>;
  if (errors === undefined) throw error;
  return errors;
}

const scriptName = (path: string) => coursePrefix + basename(path, ".js");

/** Turns an ES module into a `Script` of the runtime. The bundler can share code only between ES modules. */
async function scriptOf(text: string, needs: readonly string[]): Promise<ModuleScript> {
  const { code } = await transform(text, {
    ...language,
    format: "cjs",
    supported: { "dynamic-import": false },
  });
  const linked = code.replace(/\brequire\("(\.\/[^"]+)"\)/g, (call, path: string) =>
    needs.includes(scriptName(path)) ? `require("${scriptName(path)}")` : call,
  );
  return { code: `function (module, require, Date) {"use strict"; return (() => {${linked}\n})()}`, needs };
}
