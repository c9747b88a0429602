import { executeChain, openWarmRealm, type Library } from "@lightcone/cells/runtime";
import { expect, test } from "vitest";
import { loadEntryPoints } from "../execute/load-entry-points.ts";
import { modulesOf } from "./course-modules.ts";
import { courseWith, installed, type Files } from "../../test/course-with.ts";
import { withModules } from "../execute/with-modules.ts";

const standard: Library = {
  modules: (meter) => ({ "lightcone/simulation": { simulate: (events: number) => meter.spend(events) } }),
  present: () => null,
};

async function requestOf(files: Files, ...sources: string[]) {
  const chain = sources.map((source, place) => ({ id: `c${place}`, source }));
  return withModules({ chain, seed: 1, budget: 100 }, await modulesOf(courseWith(files).open()));
}

/** The value or the error of the last cell. A worker that stays for more runs must give the same. */
async function run(files: Files, ...sources: string[]) {
  const request = await requestOf(files, ...sources);
  const host = { library: await loadEntryPoints(standard, request), realm: globalThis };
  const result = executeChain(request, host);
  const warmRealm = openWarmRealm(host.library, globalThis);
  const again = [1, 2].map(() => executeChain(request, { ...host, warmRealm }));
  warmRealm.prepared.remove();
  expect(again).toEqual([result, result]);
  return result.error?.message ?? (result.outputs[0] as { text: string }).text;
}

test("a module has the same Lightcone as the cell, and spends its budget", async () => {
  const files = { "modules/a.ts": 'export * from "lightcone/simulation";' };
  const imports =
    'import { simulate as own } from "course/a"; import { simulate } from "lightcone/simulation";';
  expect(await run(files, `${imports} own === simulate`)).toBe("true");
  expect(await run(files, `${imports} own(101)`)).toBe("The budget of 100 simulated events is used up.");
});

test("code that modules share exists once, and keeps its names", async () => {
  const files = {
    "modules/parts/ring.ts": "export class Ring { static one = new Ring(); }",
    "modules/a.ts": 'export { Ring } from "./parts/ring";',
    "modules/größe.ts": 'import { Ring } from "course/a"; export default new Ring();',
  };
  const cell =
    'import { Ring } from "course/a"; import ring from "course/größe"; `${ring instanceof Ring} ${Ring.name}`';
  expect(await run(files, cell)).toContain("true Ring");
});

test("state and random numbers start again in each run", async () => {
  const files = { "modules/a.ts": "let count = Math.random(); export const next = () => ++count;" };
  const next = 'import { next } from "course/a";';
  expect(await run(files, `${next} const first = next();`, `${next} Math.floor(first) + next()`)).toMatch(
    /^3\.\d+$/,
  );
});

test("an answer cannot change the data that a test imports", async () => {
  const files = {
    "modules/a.ts": 'export { default as cases } from "./cases.json";',
    "modules/cases.json": "[1]",
  };
  expect(await run(files, 'import { cases } from "course/a"; cases.length = 0;')).toContain("read only");
});

test("a CommonJS package may look for a machine, but finds none", async () => {
  const code = `const found = [typeof process, typeof Buffer, typeof global.setTimeout, process.env.HOME], begun = Date.now();
    try { require("fs"); } catch { found.push("no files"); }
    exports.look = () => found.concat({} instanceof Date).join(); exports.now = () => new Date(begun);`;
  const files = {
    ...installed("old", { "index.js": code }),
    "modules/a.ts": 'export * from "old";',
    "modules/b.ts": 'export * from "./a.ts";',
  };
  expect(await run(files, 'import { look } from "course/b"; look()')).toContain(
    "undefined,undefined,undefined,,no files,false",
  );
  expect(await run(files, 'import { now } from "course/a"; now()')).toContain("There is no Date here");
  expect(await run(files, 'import "course/a"; setTimeout')).toContain("There is no setTimeout here");
});

test("files work as people save them", async () => {
  const files = {
    "modules/a.ts": Buffer.from("\uFEFFexport const text = `é\r\n`;\r\n", "utf16le"),
    ...Object.fromEntries(
      [".DS_Store", "._a.ts", "a.ts~", "a copy.ts", "a.test.ts"].map((name) => [`modules/${name}`, "("]),
    ),
  };
  expect(await run(files, 'import { text } from "course/a"; text === "é\\n"')).toBe("true");
});

test("a request contains only the own modules that its cells import", async () => {
  const files = {
    "modules/a.ts": 'export * from "lightcone/protocols/raft";',
    "modules/b.ts": 'export * from "lightcone/matrix";',
  };
  const request = await requestOf(files, 'import "course/a"; import "lightcone/checkers";');
  expect(Object.keys(request.scripts!)).toEqual(["course/a", expect.stringMatching(/^course\/shared\./)]);
  expect(await requestOf(files, "1")).not.toHaveProperty("scripts");
});

test("a module that imports from the root needs only the modules of its names", async () => {
  const files = {
    "modules/a.ts": 'import { simulate } from "lightcone"; export const spend = () => simulate(101);',
    "modules/b.ts": 'export { explore } from "lightcone";',
    "modules/c.ts": 'export * from "lightcone";',
  };
  const { scripts } = await requestOf(files, 'import "course/a"; import "course/b"; import "course/c";');
  const needs = ["a", "b", "c"].map((name) =>
    scripts[`course/${name}`].needs.filter((need) => need.startsWith("lightcone/")),
  );
  expect(needs).toEqual([
    ["lightcone/simulation"],
    ["lightcone/checkers"],
    ["lightcone/simulation", "lightcone/checkers", "lightcone/checkers/judge"],
  ]);
  expect(await run(files, 'import { spend } from "course/a"; spend()')).toContain("is used up");
});
