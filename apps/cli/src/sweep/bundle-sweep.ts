import { createHash } from "node:crypto";
import { readFile, realpath, stat, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "esbuild";
import { compileFailure, moduleOptions } from "../user-modules.ts";
import { localPaths } from "./local-paths.ts";
import { SweepError } from "./sweep-error.ts";

export type Bundle = {
  /** The address of a module that exports `run`, the chosen function, `seeds`, and the code of the loaded `services`. */
  readonly url: string;
  /** A hash of the module and all its imports, including the simulator, without comments and types. */
  readonly code: string;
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
    ...moduleOptions,
    plugins: [...moduleOptions.plugins!, await localPaths(dirname(source), folder)],
  }).catch((error: Error) => {
    throw new SweepError(compileFailure(path, error));
  });
  const entry = join(folder, "entry.mjs");
  await writeFile(
    entry,
    `process.setSourceMapsEnabled(true);
export { services } from "./esbuild.mjs";
export const { ${JSON.stringify(exported)}: run, seeds } = await import("./bundle.mjs");`,
  );
  const hash = createHash("sha256").update(await readFile(outfile));
  return { url: pathToFileURL(entry).href, code: hash.digest("hex").slice(0, 32) };
}
