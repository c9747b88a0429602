#!/usr/bin/env node
// Checks the format of the workspace in the current folder. It looks only at files that were written since the last check
// that passed, unless the formatter or its settings have changed.
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { listFiles } from "./list-files.mjs";

const stored = "node_modules/.cache/lightcone/formatted.txt";
const formatter = join(dirname(createRequire(import.meta.url).resolve("oxfmt/package.json")), "bin/oxfmt");
const isSetting = (/** @type {string} */ path) =>
  /(^|\/)(\.oxfmtrc\.json|\.editorconfig|\.\w+ignore|package-lock\.json)$/.test(path);
/** The formatter would take some characters for a pattern or an option. */
const isPlain = (/** @type {string} */ path) => /^\w[\w./-]*$/.test(path);

const passed = new Set(existsSync(stored) ? readFileSync(stored, "utf8").split("\n") : []);
const files = listFiles(".").flatMap((path) => {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats ? [{ path, stamp: `${path} ${stats.size} ${stats.ctimeMs}` }] : [];
});
const changed = files.filter(({ stamp }) => !passed.has(stamp)).map(({ path }) => path);

if (changed.length > 0) {
  // Windows limits the length of a command.
  const isAll = changed.length > 100 || changed.some((path) => isSetting(path) || !isPlain(path));
  const args = isAll ? [] : ["--no-error-on-unmatched-pattern", ...changed];
  const { status } = spawnSync(process.execPath, [formatter, "--check", ...args], { stdio: "inherit" });
  if (status !== 0) process.exit(1);
  mkdirSync(dirname(stored), { recursive: true });
  writeFileSync(stored, files.map(({ stamp }) => stamp).join("\n"));
}
