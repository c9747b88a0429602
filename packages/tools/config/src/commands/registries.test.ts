import { expect, test } from "vitest";
import { listModule, outdated, withEntryPoints } from "../../bin/registries.mjs";

test("the generated lists of protocols are up to date", () => {
  expect(
    outdated().map(([path]) => path),
    "run npm run generate",
  ).toEqual([]);
});

test("a list imports one name from each protocol and exports it by the protocol's name", () => {
  expect(listModule("runs", "All runs.", ["atomic-commit", "raft"]).split("\n")).toEqual([
    "/** All runs. Generated from the folders by `npm run generate`. */",
    'import { runs as atomicCommit } from "./atomic-commit/runs.ts";',
    'import { runs as raft } from "./raft/runs.ts";',
    "",
    "export default {",
    '  "atomic-commit": atomicCommit,',
    "  raft,",
    "};",
    "",
  ]);
});

test("adds the entry point of a new folder, removes that of a deleted one, and keeps the others", () => {
  const before = {
    "./package.json": "./package.json",
    "./claims": "./claims.ts",
    "./old": "./src/old/index.ts",
  };
  const { exports } = JSON.parse(withEntryPoints(JSON.stringify({ exports: before }), ["abd", "raft"]));
  expect(Object.keys(exports)).toEqual(["./package.json", "./abd", "./claims", "./raft"]);
});
