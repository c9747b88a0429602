/** Monaco's TypeScript with the root module, while it has only the sources of the simulator. */
import { importBundled } from "@lightcone/config/import-bundled";
import { untypedProtocols } from "@lightcone/mdx/lenient-types";
import { generateRootSource } from "@lightcone/cells/root-module";
import { beforeAll, expect, test } from "vitest";
import { sourcesOf } from "./module-sources.ts";

const cells = {
  "right.ts": `import { defineProtocol, effects, type NodeId } from "lightcone";
    const to: NodeId = "B";
    const { send } = effects();
    defineProtocol({ name: "untyped", init: () => [{ seen: [] }, send(to, { type: "Hi", round: 1 })],
      onMessage: { Hi: (state, { round }) => [{ seen: [...state.seen, round] }] }, onTimer: {} });`,
  "wrong.ts": 'import { synchronous, fork } from "lightcone"; synchronous({ deltaMs: "50" });',
  "open.ts": 'import {  } from "lightcone";',
};
let worker;

beforeAll(async () => {
  const sources = [...(await sourcesOf(["lightcone/simulation"])).values()];
  const files = {
    ...Object.assign({}, ...sources.map(({ files }) => files)),
    "node_modules/lightcone/index.ts": generateRootSource(),
    "untyped-protocols.d.ts": untypedProtocols,
    ...cells,
  };
  const extraLibs = Object.fromEntries(
    Object.entries(files).map(([path, content]) => [`file:///${path}`, { content, version: 1 }]),
  );
  const compilerOptions = {
    target: 99,
    lib: ["lib.esnext.d.ts"],
    module: 99,
    moduleResolution: 100,
    allowImportingTsExtensions: true,
    strict: true,
    noEmit: true,
  };
  const { TypeScriptWorker } = await importBundled(
    "monaco-editor/languages/features/typescript/tsWorker",
    import.meta.dirname,
  );
  worker = new TypeScriptWorker({ getMirrorModels: () => [] }, { compilerOptions, extraLibs });
});

const codes = async (cell: string) =>
  (await worker.getSemanticDiagnostics(`file:///${cell}`)).map(({ code }) => code);

test("names have their types, with the overloads for untyped protocols", async () => {
  expect(await codes("right.ts")).toEqual([]);
  expect(await codes("wrong.ts")).toEqual([2305, 2322]);
});

test("completion also lists the names whose sources are not loaded", async () => {
  const { entries } = await worker.getCompletionsAtPosition("file:///open.ts", "import { ".length);
  expect(entries.map(({ name }) => name)).toEqual(
    expect.arrayContaining(["simulate", "explore", "testService"]),
  );
});
