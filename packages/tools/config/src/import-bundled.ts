import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "esbuild";

/** The imported modules by name, shared by all test files of a process. */
const imported = new Map<string, Promise<unknown>>();

/**
 * Imports a third-party module that is written for bundlers. Its name is resolved as in a file in `folder`. Vitest can load
 * such a module too, but takes five times as long for one of ten megabytes.
 */
export function importBundled<Module>(name: string, folder: string): Promise<Module> {
  const module = imported.get(name) ?? load(name, folder);
  imported.set(name, module);
  return module as Promise<Module>;
}

async function load(name: string, resolveDir: string): Promise<unknown> {
  const folder = await mkdtemp(join(tmpdir(), "bundled-"));
  try {
    const outfile = join(folder, "node_modules/module.mjs"); // Vitest transforms files outside of node_modules
    const stdin = { contents: `export * from "${name}";`, resolveDir };
    await build({ stdin, outfile, bundle: true, format: "esm", platform: "node", logLevel: "warning" });
    return await import(/* @vite-ignore */ pathToFileURL(outfile).href);
  } finally {
    await rm(folder, { recursive: true });
  }
}
