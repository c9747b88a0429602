import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";

let clone: string;

const engines = { node: ">=26.0.0" };

/** A clone with only the script, the manifest, a lockfile, and a fake npm that only writes its own lockfile. */
beforeEach(() => {
  clone = mkdtempSync(join(tmpdir(), "lightcone-clone-"));
  mkdirSync(join(clone, "packages/tools/config/bin"), { recursive: true });
  cpSync(
    resolve(import.meta.dirname, "../../bin/install.mjs"),
    join(clone, "packages/tools/config/bin/install.mjs"),
  );
  writeFileSync(join(clone, "package.json"), JSON.stringify({ engines }));
  lock("package-lock.json", { idb: { version: "8.0.4" } });
  npm(`console.log("npm", process.argv[2]);
    fs.mkdirSync("node_modules", { recursive: true });
    fs.copyFileSync("package-lock.json", "node_modules/.package-lock.json");`);
});
afterEach(() => rmSync(clone, { recursive: true, force: true }));

const npm = (script: string) =>
  writeFileSync(join(clone, "npm.cjs"), `const fs = require("node:fs");\n${script}`);

/** Writes a lockfile with these packages, the root and a project. */
function lock(path: string, names: Record<string, { version: string; optional?: boolean }>) {
  const installed = Object.entries(names).map(([name, entry]) => [`node_modules/${name}`, entry]);
  const packages = {
    "": {},
    "packages/tools/config": { version: "0.1.0" },
    ...Object.fromEntries(installed),
  };
  writeFileSync(join(clone, path), JSON.stringify({ packages }));
}

function install({ node = [] as string[] } = {}) {
  const script = join(clone, "packages/tools/config/bin/install.mjs");
  const env = { ...process.env, npm_execpath: join(clone, "npm.cjs") };
  const { status, stdout, stderr } = spawnSync(process.execPath, [...node, script], {
    encoding: "utf8",
    env,
  });
  return { status, stdout, stderr };
}

/** Creates the lockfile that npm writes after an installation. */
function installed() {
  mkdirSync(join(clone, "node_modules"));
  cpSync(join(clone, "package-lock.json"), join(clone, "node_modules/.package-lock.json"));
}

const silent = { status: 0, stdout: "", stderr: "" };

test("installs a new clone once, and then does and prints nothing", () => {
  expect(install()).toEqual({
    ...silent,
    stderr: expect.stringMatching(/Installing the dependencies .*\nnpm ci\n/),
  });
  expect(install()).toEqual(silent);
});

test.each([
  ["another version", { idb: { version: "8.0.5" } }],
  ["one more package", { idb: { version: "8.0.4" }, zod: { version: "4.0.0" } }],
  ["one package less", {}],
])("installs again if the lockfile has %s", { tags: "deep" }, (_, names) => {
  installed();
  lock("package-lock.json", names);
  expect(install().stderr).toContain("npm ci");
});

test("accepts a missing optional package, which may be for another platform", { tags: "deep" }, () => {
  installed();
  lock("package-lock.json", {
    idb: { version: "8.0.4" },
    "only-windows": { version: "1.0.0", optional: true },
  });
  expect(install()).toEqual(silent);
});

test("installs again after an interrupted installation", { tags: "deep" }, () => {
  installed();
  rmSync(join(clone, "node_modules/.package-lock.json"));
  expect(install().stderr).toContain("npm ci");
});

test("fails if npm ci fails", { tags: "deep" }, () => {
  npm("process.exit(1)");
  expect(install()).toMatchObject({ status: 1, stderr: expect.stringContaining("npm ci failed") });
});

test.each(["20.19.0", "25.9.0"])(
  "rejects Node %s before it installs anything",
  { tags: "deep" },
  (version) => {
    const result = install({ node: pretend(version) });
    expect(result.status).toBe(1);
    expect(result.stderr).toContain(`Lightcone runs on Node 26 or newer; this is ${version} `);
    expect(result.stdout).toBe("");
  },
);

test.each(["26.0.0", "27.1.0"])("accepts Node %s", { tags: "deep" }, (version) => {
  installed();
  expect(install({ node: pretend(version) })).toEqual(silent);
});

/** Arguments that make Node report another version. */
function pretend(version: string) {
  const change = `Object.defineProperty(process, "versions", { value: { node: "${version}" } })`;
  return ["--import", `data:text/javascript,${change}`];
}
