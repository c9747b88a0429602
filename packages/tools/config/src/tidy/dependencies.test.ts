import { readFileSync } from "node:fs";
import { join } from "node:path";
import semver from "semver";
import { expect, test } from "vitest";
import { root } from "../root.ts";
import { lockProblems, nodeProblems, pinProblems } from "./dependencies.ts";

const json = (path: string, value: unknown) => ({ path, text: JSON.stringify(value) });

test("reports a version other than the pinned one, with the reason for the pin", () => {
  const files = [json("packages/a/package.json", { dependencies: { typescript: "^7.0.0", nx: "23.3.0" } })];
  expect(pinProblems(files)).toEqual([
    "packages/a/package.json: typescript ^7.0.0, but ^6\\.0\\.\\d+$ is pinned: 7 has no JavaScript API, which Nx and the editors need",
    "packages/a/package.json: nx 23.3.0, but ^24\\.2\\.1$ is pinned: the test of the caches imports its internal modules",
  ]);
});

test("reports two versions of one dependency, and a version of a workspace project", () => {
  const files = [
    json("packages/a/package.json", { dependencies: { idb: "8.0.4", "@lightcone/b": "*" } }),
    json("packages/b/package.json", { devDependencies: { idb: "8.0.3", "@lightcone/a": "0.1.0" } }),
  ];
  expect(pinProblems(files)).toEqual([
    "packages/b/package.json: idb 8.0.3, but 8.0.4 in packages/a",
    'packages/b/package.json: @lightcone/a 0.1.0; write "*" for a project of this workspace',
  ]);
});

test("reports an .nvmrc that differs from package.json", () => {
  const files = [
    json("package.json", { engines: { node: "^20.19.0 || >=24.0.0" } }),
    { path: ".nvmrc", text: "20.19\n" },
  ];
  expect(nodeProblems(files)).toEqual([".nvmrc: should be 24, the newest Node that package.json names"]);
});

test("package.json accepts exactly the Node versions that all dependencies accept", () => {
  const read = (path) => JSON.parse(readFileSync(join(root, path), "utf8"));
  const ranges = Object.entries(read("package-lock.json").packages)
    // One package is for 32-bit Windows, which has no newer Node; npm skips it elsewhere.
    .filter(([place, { engines }]) => place !== "" && engines?.node && !place.endsWith("win32-ia32"))
    .map(([, { engines }]) => engines.node);
  const versions = [18, 19, 20, 21, 22, 23, 24, 25, 26].flatMap((major) =>
    Array.from({ length: 25 }, (_, minor) => `${major}.${minor}.0`),
  );
  const accepted = versions.filter((version) => ranges.every((range) => semver.satisfies(version, range)));
  const { node } = read("package.json").engines;
  expect(versions.filter((version) => semver.satisfies(version, node))).toEqual(accepted);
  expect(accepted.length).toBeGreaterThan(0);
});

test("reports a lockfile that names a registry", () => {
  const packages = {
    "node_modules/idb": { resolved: "https://registry.example/idb.tgz" },
    "node_modules/@lightcone/a": { resolved: "packages/a", link: true },
  };
  expect(lockProblems([json("package-lock.json", { packages })])).toEqual([
    "package-lock.json: node_modules/idb contains the address https://registry.example/idb.tgz; run npm install here, where .npmrc omits it",
  ]);
});
