import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { readFile, realpath, stat, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { build, type BuildFailure, type Message, type Plugin } from "esbuild";
import { builtFile } from "@lightcone/authoring/built";
import { messageOf, SweepError } from "./sweep-error.ts";

export type Bundle = {
  /** The address of a module that exports `run`, the chosen function, and `seeds`. */
  readonly url: string;
  /** A hash of the module and all its imports, including the simulator, without comments and types. */
  readonly code: string;
};

/** Packages in CommonJS need `require` for the modules of Node. */
const banner = `import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);`;

/** Imports of `lightcone/...` lead to the running build, so the module needs no project around it. */
const ownModules: Plugin = {
  name: "lightcone",
  setup: (bundler) =>
    bundler.onResolve({ filter: /^@?lightcone\// }, ({ path }) => {
      const file = builtFile(path.slice(path.indexOf("/") + 1));
      return existsSync(file) ? { path: file } : undefined;
    }),
};

/**
 * Compiles a module with its imports into one file in `folder`. The threads run this file, so the hash describes exactly
 * the code that runs, even if someone edits the sources during the sweep.
 */
export async function bundleSweep(path: string, exported: string, folder: string): Promise<Bundle> {
  if (!(await stat(path).catch(() => null))?.isFile())
    throw new SweepError(`There is no file ${path}: give a module in TypeScript or JavaScript.`);
  const source = await realpath(path);
  const outfile = join(folder, "bundle.mjs");
  await build({
    entryPoints: [source],
    absWorkingDir: dirname(source),
    outfile,
    bundle: true,
    format: "esm",
    platform: "node",
    target: "node20.19",
    tsconfigRaw: {},
    plugins: [ownModules],
    banner: { js: banner },
    minifyWhitespace: true, // removes the comments with paths, which differ between machines
    legalComments: "none",
    sourcemap: true,
    sourcesContent: false,
    logLevel: "silent",
  }).catch((error: Partial<BuildFailure>) => {
    const reasons = error.errors?.map(describe) ?? [messageOf(error)];
    throw new SweepError(
      `${path} cannot be compiled. Correct it, or install the packages that it imports.\n${reasons.join("\n")}`,
    );
  });
  const entry = join(folder, "entry.mjs");
  await writeFile(
    entry,
    `process.setSourceMapsEnabled(true);
export const { ${JSON.stringify(exported)}: run, seeds } = await import("./bundle.mjs");`,
  );
  const hash = createHash("sha256").update(await readFile(outfile));
  return { url: pathToFileURL(entry).href, code: hash.digest("hex").slice(0, 32) };
}

const describe = ({ location, text }: Message): string =>
  location === null ? `  ${text}` : `  ${location.file}:${location.line}:${location.column + 1}  ${text}`;
