#!/usr/bin/env node
// `bench FILE [ARGUMENTS]` runs a benchmark as one bundle, as the package and the site run the same code. Under tsx, every
// closure would get its name from a slow call at run time, which users do not pay for.
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build } from "esbuild";

const cache = fileURLToPath(new URL("../../../node_modules/.cache/lightcone", import.meta.url));

/** @type {import("esbuild").Plugin} */
const keepPlaces = {
  name: "keep-places",
  setup(bundler) {
    // Node loads third-party packages itself, and each source still finds the files beside it.
    bundler.onResolve({ filter: /^[^./#]/ }, ({ path, kind }) =>
      kind === "entry-point" || path.startsWith("@lightcone/") ? undefined : { path, external: true },
    );
    bundler.onLoad({ filter: /\.ts$/ }, async ({ path }) => {
      const url = JSON.stringify(pathToFileURL(path).href);
      return { contents: (await readFile(path, "utf8")).replaceAll("import.meta.url", url), loader: "ts" };
    });
  },
};

const [file, ...args] = process.argv.slice(2);
if (file === undefined) {
  console.error("No benchmark was named. Run: bench.mjs FILE [ARGUMENTS]");
  process.exit(2);
}
mkdirSync(cache, { recursive: true });
const folder = mkdtempSync(join(cache, "bench-"));
try {
  const outfile = join(folder, "bench.mjs");
  await build({
    entryPoints: [file],
    outfile,
    bundle: true,
    format: "esm",
    platform: "node",
    plugins: [keepPlaces],
  });
  const { status } = spawnSync(process.execPath, [...process.execArgv, outfile, ...args], {
    stdio: "inherit",
  });
  process.exitCode = status ?? 1;
} catch (error) {
  if (!(error instanceof Error && "errors" in error)) throw error;
  process.exitCode = 1; // esbuild has printed the mistakes
} finally {
  rmSync(folder, { recursive: true, force: true });
}
