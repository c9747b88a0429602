// @ts-check
/** Makes a course with an earlier release, and upgrades it with the commands in the manual. */
import { copyReleasedFiles } from "@lightcone/config/releases";
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { readCourse } from "./browser.mjs";
import { section } from "./manual.mjs";
import { quoted } from "./terminal.mjs";

/** @typedef {import("./terminal.mjs").Terminal} Terminal */

// The upgrade runs only if it is named. Its blocks are read at once, so that a proof without it does not report them as unused.
const upgrade = section("Upgrade a course");
const commands = [...upgrade.commands(0), ...upgrade.commands(1)];

/**
 * Builds a release from the history, and returns the path of its tarball.
 * @param {Terminal} terminal In an empty folder.
 * @param {string} commit
 */
export async function packEarlierRelease(terminal, commit) {
  copyReleasedFiles(commit, [], terminal.path());
  await terminal.run("git init --quiet && npm ci && npm pack");
  return terminal.path(readdirSync(terminal.path()).find((name) => name.endsWith(".tgz")));
}

/**
 * @param {Terminal} terminal In an empty folder.
 * @param {string} earlier The tarball of the earlier release.
 * @param {string} current
 */
export async function proveUpgrade(terminal, earlier, current) {
  cpSync(current, terminal.path(basename(current)));
  await terminal.run(`npx --yes --package=${quoted(earlier)} lightcone new my-course`);
  await terminal.run("cd my-course");
  await terminal.run("npm install");
  await terminal.run("npx --no lightcone check"); // it also fills the cache with the earlier results
  assertInstalled(terminal, earlier);

  for (const command of commands) {
    if (command.endsWith(" record")) await terminal.run("npx --no lightcone build"); // the earlier recordings suffice, too
    if (!command.startsWith("rm ")) await terminal.run(command);
    // Until the version is raised, the new tarball overwrites that of the last release.
    else if (basename(earlier) !== basename(current))
      await terminal.run(command.replace(/lightcone-\S+\.tgz/, basename(earlier)));
  }
  assertInstalled(terminal, current);
  assert.deepEqual(readdirSync(terminal.path("vendor")), [basename(current)]);
  await terminal.serve("npx --no lightcone start", readCourse);

  await terminal.run("npm ci"); // as on a host, which has only the committed files
  assertInstalled(terminal, current);
}

/**
 * Two builds may have the same version, so this compares the command, which names its chunks by their hashes.
 * @param {Terminal} terminal
 * @param {string} tarball
 */
function assertInstalled(terminal, tarball) {
  const file = "dist/lib/lightcone.mjs";
  const packed = execFileSync("tar", ["-xzOf", tarball, `package/${file}`], { maxBuffer: Infinity });
  const installed = readFileSync(terminal.path(`node_modules/lightcone/${file}`));
  assert(installed.equals(packed), `The course does not use ${tarball}.`);
}
