import { existsSync } from "node:fs";
import { relative } from "node:path";
import { Mistake } from "@lightcone/simulation";
import type { BuildFailure, BuildOptions, Message, Metafile, Plugin } from "esbuild";
import { modules, modulesName } from "./modules.ts";
import { explainErrors, unresolvedIn } from "./problems.ts";

/** A module with all its imports as CommonJS, and its source map. */
export type Bundle = { readonly code: string; readonly map: string };

/** Provides the simulated modules, unless the project has its own package with such a name. */
const simulatedModules: Plugin = {
  name: "simulated modules",
  setup(build) {
    const filter = new RegExp(`^(node:)?(${Object.keys(modules).join("|")})$`);
    build.onResolve({ filter }, async ({ path, kind, resolveDir, pluginData }) => {
      if (pluginData === modulesName) return null;
      const { errors } = await build.resolve(path, { kind, resolveDir, pluginData: modulesName });
      return errors.length === 0 ? null : { path: path.replace("node:", ""), namespace: "node" };
    });
    build.onLoad({ filter, namespace: "node" }, ({ path }) => ({
      contents: `module.exports = ${modulesName}["${path}"];`,
    }));
  },
};

/** Packages are bundled in their form for browsers. `mode` is the value of `NODE_ENV`. */
export async function bundleService(path: string, mode: string): Promise<Bundle> {
  if (!existsSync(path))
    throw new Mistake(
      `loadService finds no file ${path}. To name it from your test, write new URL("./app.ts", import.meta.url).`,
    );
  const { build } = await import("esbuild");
  const options = optionsFor(path, mode);
  try {
    const { outputFiles } = await build(options);
    const textOf = (ending: string) => outputFiles.find((file) => file.path.endsWith(ending))!.text;
    return { code: textOf(".js").replace(/^#!/, "//"), map: textOf(".map") };
  } catch (error) {
    const { errors } = error as Partial<BuildFailure>;
    if (errors === undefined) throw error;
    const problems = explainErrors(errors, await findImports(options, errors));
    throw new Mistake([`${relative(".", path)} cannot run as a service.`, ...problems].join("\n"));
  }
}

const optionsFor = (path: string, mode: string) =>
  ({
    entryPoints: [path],
    absWorkingDir: process.cwd(),
    outfile: "service.js",
    bundle: true,
    write: false,
    format: "cjs",
    platform: "browser",
    target: "es2022",
    sourcemap: "external",
    sourcesContent: false,
    logLevel: "silent",
    define: { "process.env.NODE_ENV": JSON.stringify(mode) },
    plugins: [simulatedModules],
    supported: { "dynamic-import": false },
  }) satisfies BuildOptions;

/** A failed build does not tell which file imports which, so a second one leaves out what is missing. A syntax error fails it too. */
async function findImports(options: BuildOptions, errors: readonly Message[]): Promise<Metafile["inputs"]> {
  const { build } = await import("esbuild");
  const external = errors.flatMap((error) => unresolvedIn(error) ?? []);
  return build({ ...options, external, format: "esm", sourcemap: false, metafile: true }).then(
    ({ metafile }) => metafile.inputs,
    () => ({}),
  );
}
