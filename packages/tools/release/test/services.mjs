// @ts-check
/** Tests the services of `fixtures/services` as their author would, with unchanged npm packages. */
import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { stripVTControlCharacters } from "node:util";
import { quoted } from "./terminal.mjs";

/** @param {import("./terminal.mjs").Terminal} terminal In an empty folder. @param {string} tarball */
export async function proveServices({ path, run }, tarball) {
  cpSync(new URL("fixtures/services", import.meta.url), path(), { recursive: true });
  await run(`npm install --save-dev ${quoted(tarball)}`);
  assert.match(stripVTControlCharacters(await run("npm test")), /Tests +8 passed \(8\)/);
  assert.match(stripVTControlCharacters(await run("npm run test:node")), / pass 8$/m);
}
