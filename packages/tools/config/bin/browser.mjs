#!/usr/bin/env node
// Runs before the browser tests: finds or installs Chromium, or prints how to install it.
import { spawnSync } from "node:child_process";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { findBrowser } from "./find-browser.mjs";

const isRoot = process.getuid?.() === 0;

function run(/** @type {string} */ command, /** @type {string[]} */ args) {
  console.log(`No Chromium found; trying: ${command} ${args.join(" ")}`);
  const env = { ...process.env, DEBIAN_FRONTEND: "noninteractive" };
  return spawnSync(command, args, { stdio: ["ignore", "inherit", "inherit"], env }).status === 0;
}

function fromPlaywright() {
  const playwright = join(
    dirname(createRequire(import.meta.url).resolve("playwright-core/package.json")),
    "cli.js",
  );
  return run(process.execPath, [playwright, "install", ...(isRoot ? ["--with-deps"] : []), "chromium"]);
}

function fromDebian() {
  return (
    isRoot &&
    run("apt-get", ["update"]) &&
    run("apt-get", ["install", "-y", "--no-install-recommends", "chromium-headless-shell"])
  );
}

try {
  const browser = findBrowser() || (fromDebian() && findBrowser()) || (fromPlaywright() && findBrowser());
  if (!browser)
    throw new Error(
      [
        "The browser tests need Chromium, which was not found and could not be installed. Use one of these:",
        "  Debian, Ubuntu     sudo apt-get install -y --no-install-recommends chromium-headless-shell",
        "  macOS, Windows     npx playwright install chromium",
        "  anywhere           CHROMIUM_PATH=/path/to/chrome npm run check",
      ].join("\n"),
    );
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exit(1);
}
