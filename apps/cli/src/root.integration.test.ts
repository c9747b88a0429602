import { readFileSync } from "node:fs";
import { join } from "node:path";
import { builtFile } from "@lightcone/authoring/built";
import { generateRootSource, rootValues } from "@lightcone/cells/root-module";
import { build } from "esbuild";
import { expect, test } from "vitest";
import { moduleOptions } from "./user-modules.ts";

const exportsIn = (source: string) =>
  [...source.matchAll(/export \{([^}]*)\} from "(.*)"/g)]
    .flatMap(([, names, module]) => names.match(/\w[\w ]*\w/g).map((name) => `${name} from ${module}`))
    .sort();

test("the entry point has the same names, from the same modules, as the root of cells", async () => {
  const source = readFileSync(join(import.meta.dirname, "root.ts"), "utf8");
  expect(exportsIn(source.replaceAll("@lightcone/", "lightcone/"))).toEqual(exportsIn(generateRootSource()));
  const root = await import(builtFile("index"));
  expect(Object.keys(root).sort()).toEqual(rootValues.toSorted());
  for (const [name, module] of [
    ["simulate", "simulation"],
    ["explore", "checkers"],
    ["testService", "checkers/judge"],
  ])
    expect(root[name]).toBe((await import(builtFile(module)))[name]);
});

test("a user's module finds the built root, which needs neither Node nor another package", async () => {
  const { metafile } = await build({
    ...moduleOptions,
    stdin: { contents: 'export * from "lightcone";' },
    platform: "neutral", // fails at an import of Node or of a package
    sourcemap: false,
    metafile: true,
    write: false,
  });
  expect(Object.values(metafile.outputs)[0].exports.toSorted()).toEqual(rootValues.toSorted());
  const files = Object.keys(metafile.inputs).filter((file) => file !== "<stdin>");
  expect(files.filter((file) => !/\/lib\/(?:index|shared-\w+)\.mjs$/.test(file))).toEqual([]);
});
