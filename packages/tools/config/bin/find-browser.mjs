// Finds the Chromium for the tests.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { delimiter, join } from "node:path";

/**
 * @typedef {object} Browser
 * @property {string} path The executable.
 * @property {string[]} args The arguments that it needs on this machine.
 * @property {"CHROMIUM_PATH" | "system" | "playwright"} source Where it was found.
 */

/** The first is Chromium without windows. The tests take 25% less time in it. */
const known = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"];

/**
 * The folders of Chrome and Edge on systems where their installers do not put them on the PATH.
 *
 * @type {Partial<Record<NodeJS.Platform, { folders: () => (string | undefined)[], names: string[] }>>}
 */
const programs = {
  darwin: {
    folders: () => ["/Applications"],
    names: ["Google Chrome.app/Contents/MacOS/Google Chrome", "Chromium.app/Contents/MacOS/Chromium"],
  },
  win32: {
    folders: () => [process.env.ProgramFiles, process.env["ProgramFiles(x86)"], process.env.LOCALAPPDATA],
    names: ["Google/Chrome/Application/chrome.exe", "Microsoft/Edge/Application/msedge.exe"],
  },
};

const quiet = [
  "--disable-quic",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--no-first-run",
  // Pages need no graphics card. Without an emulated one and its process, browser tests take less processor time.
  "--disable-gpu",
  "--disable-software-rasterizer",
  "--in-process-gpu",
  "--site-per-process", // as for readers; without windows, Chromium would run a sandboxed frame in its page's process
];

/**
 * The browser that CHROMIUM_PATH names. If it is not set, the first that starts: the system's, then Playwright's download.
 * Null if there is none.
 *
 * @returns {Browser | null}
 * @throws {Error} if the browser that CHROMIUM_PATH names does not start. Another one would not be what the user asked for.
 */
export function findBrowser() {
  const requested = process.env.CHROMIUM_PATH;
  if (requested) {
    if (starts(requested)) return { path: requested, args: args(), source: "CHROMIUM_PATH" };
    throw new Error(`CHROMIUM_PATH is ${requested}, which does not start. Correct it, or unset it.`);
  }
  const system = [...onPath(known), ...inPrograms()].find(starts);
  if (system) return { path: system, args: args(), source: "system" };
  const downloaded = playwrightPath();
  if (downloaded && starts(downloaded)) return { path: downloaded, args: args(), source: "playwright" };
  return null;
}

/** Chromium refuses to run its sandbox as root. Playwright switches it off for every user. */
function args() {
  return process.getuid?.() === 0 ? ["--no-sandbox", ...quiet] : quiet;
}

/**
 * Some distributions ship a stub that only prints what to install, and a download may lack libraries. Neither happens on
 * Windows, where a browser would open a window instead of printing its version.
 */
function starts(/** @type {string} */ path) {
  if (!existsSync(path)) return false;
  return process.platform === "win32" || spawnSync(path, ["--version"], { timeout: 30_000 }).status === 0;
}

function onPath(/** @type {string[]} */ names) {
  const folders = (process.env.PATH ?? "").split(delimiter).filter(Boolean);
  return names.flatMap((name) => folders.map((folder) => join(folder, name)));
}

function inPrograms() {
  const places = programs[process.platform];
  return (places?.names ?? []).flatMap((name) =>
    (places?.folders() ?? []).flatMap((folder) => (folder ? [join(folder, name)] : [])),
  );
}

function playwrightPath() {
  try {
    return createRequire(import.meta.url)("playwright-core").chromium.executablePath();
  } catch {
    return null; // Playwright has no download for this platform
  }
}
