// @module-tag deep
import { createRequire } from "node:module";
import { importBundled } from "@lightcone/config/import-bundled";
import type * as Monaco from "monaco-editor/languages/features/typescript/tsWorker";
import { beforeAll, describe, expect, test } from "vitest";
import { namesOf } from "./build-modules.ts";
import { type ModuleSources, sourcesOf } from "./module-sources.ts";

const names = await namesOf(createRequire(import.meta.url).resolve("@lightcone/cells/library"));

const bundlerResolution = 100;
const provided = "declare function show(value: unknown, caption?: string): void;";

const allImports = names.map((name, place) => `import * as entry${place} from "${name}";`).join("\n");
/** Two lessons' cells, by their files. */
const cells = {
  "file:///right/cell.ts": `${allImports}
    import { checkLinearizability, explore, register } from "lightcone/checkers";
    import { ping } from "lightcone/protocols/ping";
    import { simulate, synchronous, systemModel } from "lightcone/simulation";
    const model = systemModel({ timing: synchronous({ deltaMs: 50 }) });
    const run = simulate(ping({}), { nodes: 3, model, seed: 1, until: { timeMs: 900 } });
    const events: number = run.metrics.events;
    const distinct: number = explore(ping(), { nodes: 2, model }).distinct;
    const kind: "ok" | "illegal" | "unknown" = checkLinearizability(register, run.history).kind;
    ${names.map((_, place) => `show(entry${place});`).join(" ")}
    show([events, distinct, kind], "All");
  `,
  "file:///wrong/cell.ts": `
    import { simulate, nothing } from "lightcone/simulation";
    import { inspect } from "lightcone/runtime";
    import { synchronous } from "lightcone/simulation";
    synchronous({ deltaMs: "50" });
    document.title;
  `,
};

let sources: ReadonlyMap<string, ModuleSources>;
let texts: Readonly<Record<string, string>>;
/** Monaco's TypeScript, with the cells and nothing but the built sources. */
let worker: Monaco.TypeScriptWorker;

beforeAll(async () => {
  sources = await sourcesOf(names);
  const reached = new Set(names);
  for (const entry of reached) for (const inner of sources.get(entry)!.needs) reached.add(inner);
  const built = [...reached].flatMap((entry) => Object.entries(sources.get(entry)!.files));
  texts = {
    ...Object.fromEntries(built.map(([path, text]) => [`file:///${path}`, text])),
    "file:///provided.d.ts": provided,
    ...cells,
  };
  const extraLibs = Object.fromEntries(
    Object.entries(texts).map(([path, content]) => [path, { content, version: 1 }]),
  );
  const compilerOptions = {
    target: 99,
    lib: ["lib.es2025.d.ts"],
    module: 99,
    moduleResolution: bundlerResolution,
    allowImportingTsExtensions: true,
    strict: true,
    noEmit: true,
  };
  const { TypeScriptWorker } = await importBundled<typeof Monaco>(
    "monaco-editor/languages/features/typescript/tsWorker",
    import.meta.dirname,
  );
  worker = new TypeScriptWorker({ getMirrorModels: () => [] }, { compilerOptions, extraLibs });
});

const problems = async (cell: keyof typeof cells) =>
  (await worker.getSemanticDiagnostics(cell)).map(({ code }) => `TS${code}`);

describe("a cell in the editor", () => {
  test("finds the types of every entry point, including inner ones", async () => {
    expect(await problems("file:///right/cell.ts")).toEqual([]);
  });

  test("reports a wrong argument, an unknown export and an unknown module", async () => {
    expect(await problems("file:///wrong/cell.ts")).toEqual(["TS2305", "TS2307", "TS2322", "TS2584"]);
  });
});

test("Monaco's TypeScript can read every source", () => {
  const program = worker.getLanguageService().getProgram()!; // one question for each file would take seconds
  expect(Object.keys(texts).filter((file) => !program.getSourceFile(file))).toEqual([]);
  const problems = program.getSyntacticDiagnostics();
  expect(problems.map(({ file, messageText }) => [file?.fileName, messageText])).toEqual([]);
});

test("sources keep their comments, no test is shipped, and no file twice in a package's own entry points", () => {
  const { files } = sources.get("lightcone/simulation")!;
  expect(Object.values(files).join("\n")).toMatch(/\/\*\*[^]*export (?:const|function) simulate/);
  const paths = [...sources.values()].flatMap(({ files }) => Object.keys(files));
  const ofTests = /\.test(?:-d)?\.|\/(?:test|fixtures|__snapshots__|evidence)\/|[/-]claims[./]/;
  expect(paths.filter((path) => ofTests.test(path))).toEqual([]);
  const parts = Object.keys(sources.get("lightcone/simulation/parts")!.files);
  expect(parts.filter((path) => path in files)).toEqual([]);
  expect(sources.get("lightcone/checkers")!.needs).toContain("lightcone/simulation/parts");
  const ofHistories = paths.filter((path) => path.includes("/histories/src/linearizability/"));
  expect(ofHistories).toContain("node_modules/lightcone/histories/src/linearizability/search.ts");
  expect(ofHistories).toEqual([...new Set(ofHistories)]);
});

test("an unknown package is an error that names it", async () => {
  await expect(sourcesOf(["lightcone/nowhere"])).rejects.toThrow('There is no "lightcone/nowhere"');
});
