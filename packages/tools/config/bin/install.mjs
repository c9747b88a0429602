#!/usr/bin/env node
// Runs before the scripts that work in a fresh clone: installs the dependencies if they are missing or differ
// from package-lock.json. It uses only built-in modules, because nothing may be installed yet, and old syntax, so that an
// old Node can run it and print which version is needed.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const root = join(dirname(fileURLToPath(import.meta.url)), "../../../..");

/**
 * Whether the packages in package-lock.json are installed. After each successful installation, npm writes another lockfile
 * into node_modules. Optional packages may be missing there.
 */
function isInstalled() {
  const wanted = packagesIn("package-lock.json");
  const installed = packagesIn("node_modules/.package-lock.json");
  return (
    installed !== null &&
    Object.entries(wanted ?? {}).every(([place, { version, optional, devOptional }]) =>
      installed[place] ? installed[place].version === version : optional || devOptional,
    ) &&
    Object.keys(installed).every((place) => wanted?.[place])
  );
}

/**
 * The packages that a lockfile puts into node_modules folders, by path; null if it cannot be read.
 *
 * @param {string} path
 * @returns {Record<string, { version?: string, optional?: boolean, devOptional?: boolean }> | null}
 */
function packagesIn(path) {
  try {
    const { packages } = JSON.parse(readFileSync(join(root, path), "utf8"));
    return Object.fromEntries(Object.entries(packages).filter(([place]) => place.includes("node_modules/")));
  } catch {
    return null; // missing or broken: npm ci replaces it or reports the problem
  }
}

/** Exits if this Node is too old. Otherwise npm would fail halfway with EBADENGINE. */
function checkNode() {
  const { engines } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  const required = parseInt(engines.node.replace(">=", ""));
  if (parseInt(process.versions.node) >= required) return;
  console.error(
    `Lightcone runs on Node ${required} or newer; this is ${process.versions.node} (${process.execPath}).\n` +
      "Install a current version, with `nvm install` in this folder or from https://nodejs.org.",
  );
  process.exit(1);
}

function install() {
  console.error("Installing the dependencies that package-lock.json names (npm ci) ...");
  // The standard input and output belong to the command that follows: it may read a history, or print JSON.
  /** @type {import("node:child_process").StdioOptions} */
  const stdio = ["ignore", 2, 2];
  const npm = process.env.npm_execpath;
  // Use the npm that started this script, or else the one on the PATH. On Windows that is a .cmd file, which needs a shell.
  const { status, error } = npm
    ? spawnSync(process.execPath, [npm, "ci"], { cwd: root, stdio })
    : spawnSync("npm", ["ci"], { cwd: root, stdio, shell: process.platform === "win32" });
  if (status === 0) return;
  console.error(
    `npm ci failed${error ? ` (${error.message})` : ""}. Read its message above, then try again.`,
  );
  process.exit(1);
}

checkNode();
if (!isInstalled()) install();
