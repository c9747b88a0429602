import { describe, expect, test } from "vitest";
import { layers } from "../../layers.mjs";
import type { File } from "../workspace.ts";
import {
  entryPointProblems,
  layerProblems,
  presetProblems,
  purityProblems,
  versionProblems,
} from "./manifests.ts";

type Json = Record<string, unknown>;
const json = (path: string, value: Json): File => ({ path, text: JSON.stringify(value) });

/** A correct workspace with `changes` to some files, by path; null removes a file. */
function workspace(changes: Record<string, Json | string | null> = {}): File[] {
  const files = Object.entries(layers).flatMap(([name, { folder, imports }]) => [
    json(`${folder}/package.json`, {
      name: `@lightcone/${name}`,
      private: true,
      type: "module",
      license: name === "content" ? "CC-BY-4.0" : "MIT",
      exports: { ".": "./src/index.ts" },
      dependencies: Object.fromEntries(imports.map((layer) => [`@lightcone/${layer}`, "*"])),
    }),
    json(`${folder}/tsconfig.json`, {
      extends: `${folder === "content" ? "../packages" : ".."}/tools/config/tsconfig/pure.json`,
      exclude: ["src/**/*.test.ts"],
    }),
    { path: `${folder}/README.md`, text: "" },
    { path: `${folder}/src/index.ts`, text: "" },
    { path: `${folder}/src/index.test.ts`, text: "" },
  ]);
  return files.flatMap((file) => {
    const change = changes[file.path];
    if (change === null) return [];
    if (typeof change === "string") return [{ ...file, text: change }];
    return [change ? json(file.path, { ...JSON.parse(file.text), ...change }) : file];
  });
}

test("accepts a correct workspace", () => {
  const files = workspace();
  expect(
    [layerProblems, entryPointProblems, presetProblems, purityProblems].flatMap((rule) => rule(files)),
  ).toEqual([]);
});

describe("projects and layers", () => {
  test("reports a wrong name and a dependency that the layers forbid", () => {
    const files = workspace({
      "packages/mdx/package.json": {
        name: "notebook",
        dependencies: { "@lightcone/simulation": "*", acorn: "8.0.0" },
      },
    });
    expect(layerProblems(files)).toEqual([
      'packages/mdx/package.json: name: "notebook" should be "@lightcone/mdx"',
      'packages/mdx/package.json: forbidden dependencies: "@lightcone/simulation" should be ""',
    ]);
  });

  test("reports a project without a layer, and a layer without a project", () => {
    const files = [
      ...workspace({ "packages/diagrams/package.json": null }),
      json("packages/stray/package.json", {}),
    ];
    expect(layerProblems(files)).toEqual([
      "packages/stray: missing in packages/tools/config/layers.mjs; add it with the layers that it may import",
      "packages/diagrams: listed in packages/tools/config/layers.mjs, but has no package.json",
    ]);
  });
});

test("reports a missing README, and missing, broken and wildcard entry points", () => {
  const files = workspace({
    "packages/base/README.md": null,
    "packages/services/package.json": { exports: undefined },
    "packages/diagrams/package.json": { exports: { "./chart": "./src/chart.ts" } },
    "packages/mdx/package.json": { exports: { "./*": "./src/index.ts" } },
  });
  expect(entryPointProblems(files)).toEqual([
    "packages/base: no README.md",
    'packages/services/package.json: no entry point in "exports"',
    'packages/diagrams/package.json: the entry point "./chart" names a missing file, ./src/chart.ts',
    'packages/mdx/package.json: the entry point "./*" exports every file; list them',
  ]);
});

test("reports a project that does not use the shared configuration", () => {
  const files = workspace({});
  files.push(
    { path: "vitest.config.ts", text: "" },
    { path: "packages/cells/.oxlintrc.json", text: "" },
    { path: "packages/cells/vitest.config.ts", text: "" },
  );
  expect(presetProblems(files)).toEqual([
    "packages/cells/.oxlintrc.json: remove it; the settings at the root serve all projects",
    "packages/cells/vitest.config.ts: remove it; the settings at the root serve all projects",
  ]);
});

test("reports a pure package that could use Node", () => {
  const files = workspace({
    "packages/simulation/tsconfig.json": { compilerOptions: { types: ["node"] } },
    "packages/protocols/tsconfig.json": { extends: "../tools/config/tsconfig/node.json" },
    "packages/cells/tsconfig.json": { exclude: [] },
    "packages/diagrams/tsconfig.json": null,
  });
  expect(purityProblems(files)).toEqual([
    "packages/simulation/tsconfig.json: remove compilerOptions, which could add browser or Node types",
    "packages/protocols/tsconfig.json: it must extend config's pure.json",
    "packages/diagrams/tsconfig.json: missing",
    'packages/cells/tsconfig.json: it must exclude "src/**/*.test.ts", which may use Node',
  ]);
});

test("a project with another version than the root is reported", () => {
  const files = [
    json("package.json", { version: "2.0.0" }),
    json("packages/a/package.json", { version: "2.0.0" }),
    json("packages/b/package.json", { version: "1.0.0" }),
  ];
  expect(versionProblems(files)).toEqual(["packages/b/package.json: the version is 1.0.0; write 2.0.0"]);
});
