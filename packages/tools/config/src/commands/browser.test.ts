import { spawnSync } from "node:child_process";
import { chmodSync, cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { findBrowser } from "../../bin/find-browser.mjs";

let folder: string;

/** Each test begins with an empty folder as its PATH. */
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "lightcone-browsers-"));
  vi.stubEnv("PATH", join(folder, "bin"));
  vi.stubEnv("CHROMIUM_PATH", "");
  mkdirSync(join(folder, "bin"));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true, force: true });
});

/** Puts a program on the PATH that only exits with this status. */
function program(name: string, exit = 0) {
  const path = join(folder, "bin", name);
  writeFileSync(path, `#!/bin/sh\nexit ${exit}\n`);
  chmodSync(path, 0o755);
  return path;
}

test("CHROMIUM_PATH comes first", () => {
  program("chromium");
  const requested = program("my-chromium");
  vi.stubEnv("CHROMIUM_PATH", requested);
  expect(findBrowser()).toMatchObject({ path: requested, source: "CHROMIUM_PATH" });
});

test("reports a CHROMIUM_PATH that does not start, even if there is another browser", () => {
  program("chromium");
  vi.stubEnv("CHROMIUM_PATH", join(folder, "nothing"));
  expect(findBrowser).toThrow(/CHROMIUM_PATH is .*nothing, which does not start/);
});

test("prefers the Chromium without windows, then chromium, then google-chrome", () => {
  const chrome = program("google-chrome");
  expect(findBrowser()).toMatchObject({ path: chrome, source: "system" });
  const chromium = program("chromium");
  expect(findBrowser()).toMatchObject({ path: chromium, source: "system" });
  const shell = program("chromium-headless-shell");
  expect(findBrowser()).toMatchObject({ path: shell, source: "system" });
});

test("ignores a stub that only prints what to install", { tags: "posix" }, () => {
  program("chromium-browser", 1);
  const chrome = program("google-chrome");
  expect(findBrowser()).toMatchObject({ path: chrome });
});

test("finds an installed Chrome on Windows without starting it", () => {
  const place = "Google/Chrome/Application/chrome.exe";
  mkdirSync(join(folder, "Program Files", place, ".."), { recursive: true });
  const chrome = join(folder, "Program Files", place);
  writeFileSync(chrome, "not a program: starting it would fail");
  vi.stubEnv("ProgramFiles", join(folder, "Program Files"));
  const system = vi.spyOn(process, "platform", "get").mockReturnValue("win32");
  onTestFinished(() => system.mockRestore());
  expect(findBrowser()).toMatchObject({ path: chrome, source: "system" });
});

test("passes --no-sandbox only for root, and always disables background requests", { tags: "posix" }, () => {
  program("chromium");
  for (const [user, sandboxed] of [
    [0, false],
    [1000, true],
  ] as const) {
    vi.spyOn(process, "getuid").mockReturnValue(user);
    const args = findBrowser()?.args ?? [];
    expect(args.includes("--no-sandbox")).toBe(!sandboxed);
    expect(args).toContain("--disable-background-networking");
    vi.restoreAllMocks();
  }
});

/** Runs the command where it can neither find nor install a browser. */
function runWithoutBrowser({ user }: { user: number }) {
  const scripts = join(folder, "scripts");
  cpSync(resolve(import.meta.dirname, "../../bin"), scripts, { recursive: true });
  const playwright = join(folder, "node_modules/playwright-core");
  mkdirSync(playwright, { recursive: true });
  writeFileSync(join(playwright, "package.json"), "{}");
  writeFileSync(join(playwright, "index.js"), "exports.chromium = { executablePath: () => 'none' };");
  writeFileSync(join(playwright, "cli.js"), "process.exit(1); // it finds nothing to download");
  program("apt-get"); // it installs nothing
  // On Linux, the command searches only the PATH. On other systems, it would find the browsers of this machine.
  const system = join(folder, "system.cjs");
  writeFileSync(
    system,
    `Object.defineProperty(process, "platform", { value: "linux" }); process.getuid = () => ${user};`,
  );
  return spawnSync(process.execPath, ["--require", system, join(scripts, "browser.mjs")], {
    encoding: "utf8",
  });
}

test("the command fails and prints what to install if it can neither find nor install a browser", () => {
  const { status, stdout, stderr } = runWithoutBrowser({ user: 1000 });
  expect(status).toBe(1);
  expect(stdout).toMatch(/trying: .*playwright-core.cli\.js install chromium\n/);
  expect(stdout).not.toContain("apt-get");
  expect(stderr).toContain("sudo apt-get install -y --no-install-recommends chromium-headless-shell");
  expect(stderr).toContain("npx playwright install chromium");
});

test("as root, the command asks apt only for the packages that Chromium needs", { tags: "posix" }, () => {
  expect(runWithoutBrowser({ user: 0 }).stdout).toContain(
    "trying: apt-get install -y --no-install-recommends chromium-headless-shell\n",
  );
});
