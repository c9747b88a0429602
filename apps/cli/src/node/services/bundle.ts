import { existsSync } from "node:fs";
import { isBuiltin } from "node:module";
import { relative } from "node:path";
import { Mistake } from "@lightcone/simulation";
import type { BuildFailure, Message, Plugin } from "esbuild";
import { modules, modulesName } from "./modules.ts";

/** A module with all its imports as CommonJS, and its source map. */
export type Bundle = { readonly code: string; readonly map: string };

/** What a service uses in place of Node's modules, by the first part of their names. */
const replacements: Readonly<Record<string, string>> = {
  perf_hooks: "Use the global performance.now.",
  process: "Use the global process.env.",
  timers: "Use the global setTimeout, or node:timers/promises.",
  url: "Use the global URL.",
};

const otherModules =
  "Put sockets, files and database drivers behind an interface, and load a module that passes in a replacement.";

/** These modules only compute, and npm has versions of them for browsers. */
const portable = ["assert", "path", "querystring", "string_decoder", "util"];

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
  try {
    const { outputFiles } = await build({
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
    });
    const textOf = (ending: string) => outputFiles.find((file) => file.path.endsWith(ending))!.text;
    return { code: textOf(".js").replace(/^#!/, "//"), map: textOf(".map") };
  } catch (error) {
    const { errors } = error as Partial<BuildFailure>;
    if (errors === undefined) throw error;
    const problems = errors.slice(0, 3).map(problemOf);
    throw new Mistake([`${relative(".", path)} cannot run as a service.`, ...problems].join("\n"));
  }
}

function problemOf({ text, location }: Message): string {
  const place = location === null ? "" : `${location.file}:${location.line}: `;
  const missing = /^Could not resolve "(.+)"$/.exec(text)?.[1];
  if (missing !== undefined && isBuiltin(missing)) {
    const name = missing.replace(/^node:|\/.*/g, "");
    const advice = portable.includes(name)
      ? `Run npm install ${name}, and import it as "${name}".`
      : (replacements[name] ?? otherModules);
    return `${place}it imports "${missing}", which is not simulated. ${advice}`;
  }
  if (text.startsWith("Top-level await"))
    return `${place}a service has no top-level await. Move it into an async function that starts the node, and export that.`;
  return `${place}${text}.`;
}
