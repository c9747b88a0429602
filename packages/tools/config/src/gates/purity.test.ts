import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { layers } from "../../layers.mjs";
import { root } from "../root.ts";

const compiler = dirname(createRequire(import.meta.url).resolve("typescript-native/package.json"));
const compile = (project, ...options) =>
  spawnSync(process.execPath, [join(compiler, "bin/tsc"), "-p", project, "--pretty", "false", ...options], {
    cwd: root,
    encoding: "utf8",
  }).stdout.split(/\r?\n/);

test("tsconfig/pure.json rejects each global of the browser and of Node", () => {
  const output = compile(join(import.meta.dirname, "../fixtures/broken-purity"));
  const errors = output.flatMap((line) => {
    const found = /impure\.ts\((\d+),\d+\): error TS\d+: (.*?)(\.( |$)|$)/.exec(line);
    return found ? [`${found[1]}: ${found[2]}`] : [];
  });
  expect(errors).toEqual([
    "2: Cannot find name 'node:fs'",
    "3: Cannot find name 'setTimeout'",
    "4: Cannot find name 'fetch'",
    "5: Cannot find name 'crypto'",
    "6: Cannot find name 'document'",
    "7: Cannot find name 'window'",
    "8: Cannot find name 'process'",
    "9: Cannot find name 'structuredClone'",
    "10: Cannot find name 'console'",
    "11: Cannot find name 'performance'",
    "12: Cannot find name 'Buffer'",
    "13: Cannot find name 'URL'",
    "15: Element implicitly has an 'any' type because type 'typeof globalThis' has no index signature",
  ]);
});

// One `/// <reference types="node" />` in a dependency would silently allow Node in the whole package.
test("no import brings the types of the browser or of Node into a pure package", () => {
  const pure = Object.values(layers).filter(({ platform }) => platform === "pure");
  const found = pure.map(({ folder }) => {
    const { include, exclude } = JSON.parse(readFileSync(join(root, folder, "tsconfig.json"), "utf8"));
    const inFolder = (paths) => paths.map((path) => join(root, folder, path).replaceAll("\\", "/"));
    return { include: inFolder(include), exclude: inFolder(exclude) };
  });
  // All have the same options, so one call of the compiler lists the files of all.
  const project = join(mkdtempSync(join(tmpdir(), "pure-")), "tsconfig.json");
  onTestFinished(() => rmSync(dirname(project), { recursive: true }));
  const config = {
    extends: join(root, "packages/tools/config/tsconfig/pure.json"),
    include: found.flatMap(({ include }) => include),
    exclude: found.flatMap(({ exclude }) => exclude),
  };
  writeFileSync(project, JSON.stringify(config));
  const files = compile(project, "--listFilesOnly")
    .filter(Boolean)
    .map((path) => relative(root, path).replaceAll("\\", "/"));
  const isEmpty = ({ folder }) => !files.some((path) => path.startsWith(`${folder}/`));
  expect(pure.filter(isEmpty), "their tsconfig.json matches no source file").toEqual([]);
  const forbidden = /lib\.(dom|webworker|scripthost)|node_modules\/(@types\/|undici-types|vitest)|\.test\./;
  expect(files.filter((path) => forbidden.test(path))).toEqual([]);
});
