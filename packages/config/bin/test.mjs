#!/usr/bin/env node
// Runs the tests in the current folder: a project or the whole workspace.
//   test            runs each test file that has not passed since one of its inputs changed
//   test FILTER...  runs each test file whose path contains a FILTER, even if nothing has changed
import { relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { readPassed, rememberPassed } from "./passed-tests.mjs";
import { readTests } from "./test-inputs.mjs";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const folder = relative(root, process.cwd()).split(sep).join("/");
const filters = process.argv.slice(2);

const passed = readPassed();
const found = readTests(root).filter(({ file }) => folder === "" || file.startsWith(`${folder}/`));
const chosen =
  filters.length > 0
    ? found.filter(({ file }) => filters.some((filter) => file.includes(filter)))
    : found.filter(({ file, key }) => passed[file]?.key !== key);

const others = filters.length > 0 ? "" : "; the others have passed with the same inputs";
console.log(`Running ${chosen.length} of ${found.length} test files${others}.`);
if (filters.length > 0 && chosen.length === 0) {
  console.error(`No test file has ${filters.map((filter) => `"${filter}"`).join(" or ")} in its path.`);
  process.exitCode = 1;
}
if (chosen.length > 0) {
  const { createVitest } = await import("vitest/node");
  const config = fileURLToPath(new URL("../vitest.mjs", import.meta.url));
  const reporters = ["default", rememberPassed(root, new Map(chosen.map(({ file, key }) => [file, key])))];
  // A worker takes seconds to start and to load what a few quick tests could share. A third worker helps only if some tests wait for a browser.
  const expectedMs = chosen.reduce((sum, { file }) => sum + (passed[file]?.ms ?? Infinity), 0);
  const waits = chosen.some(({ file }) => file.includes(".browser."));
  const workers = expectedMs < 25_000 ? { maxWorkers: 1 } : waits ? {} : { maxWorkers: 2 };
  const vitest = await createVitest("test", { root, config, reporters, watch: false, ...workers });
  await vitest.start(chosen.map(({ file }) => file));
  await vitest.close();
}
