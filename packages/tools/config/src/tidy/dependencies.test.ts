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
    "packages/a/package.json: typescript ^7.0.0, but ^6\\.0\\.\\d+$ is pinned: 7 lacks the JavaScript API that Nx and the editors use",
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
  const files = [json("package.json", { engines: { node: ">=26.0.0" } }), { path: ".nvmrc", text: "24\n" }];
  expect(nodeProblems(files)).toEqual([".nvmrc: should be 26, the Node that package.json requires"]);
});

test("all dependencies accept the oldest Node that package.json accepts", () => {
  const read = (path) => JSON.parse(readFileSync(join(root, path), "utf8"));
  const ranges = Object.entries(read("package-lock.json").packages)
    // One package is for 32-bit Windows, which has no newer Node; npm skips it elsewhere.
    .filter(([place, { engines }]) => place !== "" && engines?.node && !place.endsWith("win32-ia32"))
    .map(([, { engines }]) => engines.node);
  const oldest = semver.minVersion(read("package.json").engines.node);
  expect(ranges).not.toEqual([]);
  expect(ranges.filter((range) => !semver.satisfies(oldest, range))).toEqual([]);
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
