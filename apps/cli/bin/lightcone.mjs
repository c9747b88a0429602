#!/usr/bin/env node
// Starts the built command. In a clone, it builds the command first if a source has changed.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

async function buildInClone() {
  const { currentBuild } = await import("../build/current.mjs");
  return currentBuild().catch((error) => {
    console.error(
      `The command cannot be built: ${error.message}\nIf a package is missing, run \`npm install\`.`,
    );
    process.exit(2);
  });
}

const isClone = existsSync(join(import.meta.dirname, "../build"));
const folder = isClone ? await buildInClone() : join(import.meta.dirname, "../../../dist/lib");
await import(pathToFileURL(join(folder, "lightcone.mjs")).href);
