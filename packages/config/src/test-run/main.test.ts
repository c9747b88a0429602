import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { transformSync } from "esbuild";
import { afterAll, beforeAll, expect, test } from "vitest";
import { root } from "../root.ts";

/** The runner in a downloaded folder, with an Nx that only fails for the target in FAILING. */
let folder;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "lightcone download "));
  const write = (path, text) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  };
  for (const file of [
    "src/test-run/main.ts",
    "src/test-run/parts.ts",
    "src/root.ts",
    "layers.mjs",
    "bin/git.mjs",
  ]) {
    const { code } = transformSync(readFileSync(join(root, "packages/config", file), "utf8"), {
      loader: "ts",
    });
    write(`packages/config/${file.replace(".ts", ".mjs")}`, code.replaceAll('.ts"', '.mjs"'));
  }
  write("packages/config/bin/browser.mjs", 'console.error("No Chromium."); process.exit(1);');
  write("node_modules/nx/bin/nx.js", "process.exit(process.argv.includes(process.env.FAILING) ? 1 : 0);");
});
afterAll(() => rmSync(folder, { recursive: true }));

const run = (args, env = {}) =>
  spawnSync(process.execPath, [join(folder, "packages/config/src/test-run/main.mjs"), ...args], {
    env: { ...process.env, ...env },
    encoding: "utf8",
  });

test("the default parts need neither a clone nor a browser", () => {
  const { status, stdout } = run([]);
  expect(stdout.match(/[✓✗] \w+/g)).toEqual(["✓ core", "✓ platform", "✓ smoke"]);
  expect(status).toBe(0);
});

test("a failed part fails the run, and the later parts still run", () => {
  const { status, stdout } = run([], { FAILING: "test-core" });
  expect(stdout).toMatch(/✗ core .* npm test -- core\n✓ platform/);
  expect(status).toBe(1);
});

test("with --bail, a failed part is the last one", () => {
  const { status, stdout } = run(["--bail"], { FAILING: "test-platform" });
  expect(stdout.match(/[✓✗] \w+/g)).toEqual(["✓ core", "✗ platform"]);
  expect(status).toBe(1);
});

test.each([
  ["lint", 1, /^[^.\n]+ needs a Git clone[^.\n]+\.\n$/],
  ["site", 1, /^No Chromium/],
  ["cor", 2, /^There is no part "cor".*\n\* core /s],
])("the part %s is refused before anything runs", (part, status, message) => {
  expect(run(["core", part])).toMatchObject({ status, stdout: "", stderr: expect.stringMatching(message) });
});
