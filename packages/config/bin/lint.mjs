#!/usr/bin/env node
// Runs ESLint in the current folder: a project or the whole workspace. It skips unchanged files without problems until
// a rule or a package.json changes, because those decide which imports are allowed.
// Without Nx's project graph, the boundary rule allows every import and only prints a warning. This command then fails.
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { listFiles } from "./list-files.mjs";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const eslint = join(dirname(createRequire(import.meta.url).resolve("eslint/package.json")), "bin/eslint.js");
const rules = fileURLToPath(new URL("../eslint.mjs", import.meta.url));

const cache = cacheFile();
const caching = ["--cache", "--cache-strategy", "content", "--cache-location", cache];
const args = ["--max-warnings=0", "--config", rules, ...caching, ...process.argv.slice(2), "."];
const run = spawnSync(process.execPath, [eslint, ...args], { encoding: "utf8" });
process.stdout.write(run.stdout);
process.stderr.write(run.stderr);

if (/No cached ProjectGraph/i.test(run.stdout + run.stderr)) {
  rmSync(cache, { force: true }); // the next run would skip the files that were not checked
  console.error(
    "The import directions were not checked: Nx has no project graph yet.\n" +
      "Run the lint through Nx, which creates it: npx nx run-many -t lint",
  );
  process.exit(1);
}
process.exit(run.status ?? 1);

/** ESLint's cache. Its file name depends on everything besides a file's text that affects the result. */
function cacheFile() {
  const settings = /^[^/]+\.json$|\/package\.json$|^packages\/config\/.*\.mjs$/;
  const hash = createHash("sha256").update(process.cwd());
  for (const path of listFiles(root))
    if (settings.test(path) && existsSync(join(root, path)))
      hash.update(path).update(readFileSync(join(root, path)));
  return join(root, "node_modules/.cache/lightcone/lint", hash.digest("hex").slice(0, 16));
}
