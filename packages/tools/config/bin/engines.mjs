#!/usr/bin/env node
// Runs before the deep tests: names each missing browser. Continuous integration on Linux must have all of them.
// With `--list` it never fails. Nx reads that output, so the tests run again after a browser has been installed.
import { missingEngines, missingLines } from "./find-engines.mjs";

const missing = missingEngines();
for (const engine of missing) console.log(missingLines[engine]);
const needsAll = process.env.CI && process.platform === "linux" && !process.argv.includes("--list");
if (missing.length > 0 && needsAll) process.exitCode = 1;
