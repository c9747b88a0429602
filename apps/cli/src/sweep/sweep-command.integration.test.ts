import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { summaryToJson } from "@lightcone/simulation";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { built } from "../../test/built.ts";
import { rallies } from "../../test/fixtures/experiments.ts";
import { installation } from "../installation.ts";

const { main: course } = built;
const { lightcone } = built;

const top = mkdtempSync(join(tmpdir(), "sweep-"));
afterAll(() => rmSync(top, { recursive: true }));
afterEach(() => void vi.unstubAllEnvs());

const experiments = JSON.stringify(join(import.meta.dirname, "../../test/fixtures/experiments.ts"));
const moduleWith = (run: string) => `import { rallies } from ${experiments};
export const seeds = { from: 5, count: 50 };
export default ${run};`;

/** A folder without a course, with the module `rally.ts`. */
function project(source: string, below = ".") {
  const cwd = join(mkdtempSync(join(top, "case-")), below);
  mkdirSync(cwd, { recursive: true });
  writeFileSync(join(cwd, "rally.ts"), source);
  const run = async (line: string, main: typeof lightcone = course) => {
    let printed = "";
    const status = await main(line.split(" "), { cwd, installation, print: (text) => (printed += text) });
    return { status, printed };
  };
  return { cwd, run, read: (name: string) => readFileSync(join(cwd, name), "utf8") };
}

test("the report says how many runs ended at the event limit", async () => {
  const { run } = project(`import { ping } from "lightcone/protocols/ping";
import { asynchronous, sweep, systemModel } from "lightcone/simulation";
export const seeds = { from: 1, count: 3 };
const options = { nodes: 3, model: systemModel({ timing: asynchronous() }), until: { events: 4 } };
export default (range) => sweep(ping(), options, range);`);
  expect((await run("sweep rally.ts --workers 1")).printed).toContain(
    "  3 of 3 runs ended at the event limit",
  );
});

test.each([
  ["checks and measures nothing", "always: {}", "{ events: 4 }"],
  ["cut off 1 run", 'always: { "it is 0": ([a]) => a.state === 0 }', "{}"],
  [
    "it moves: never reached",
    'always: { "it is safe": () => true }, sometimes: { "it moves": () => false }',
    "{ events: 4 }",
  ],
])("status 2 comes with the words “%s”", async (words, properties, until) => {
  const { run } = project(`import { defineProtocol, effects, steady, sweep } from "lightcone/simulation";
export const seeds = { from: 1, count: 1 };
const again = effects().send("A", { type: "Again" });
const storm = defineProtocol({ name: "storm", init: () => [0, again], onMessage: { Again: () => [0, again] }, ${properties} });
export default (range) => sweep(storm, { nodes: 1, model: steady({ latencyMs: 0.01 }), until: ${until} }, range);`);
  const { status, printed } = await run("sweep rally.ts --workers 1");
  expect([status, printed]).toEqual([2, expect.stringContaining(words)]);
  expect(printed).not.toContain("✓");
});

test("a sweep that decides nothing has status 2, except for a part", { tags: "deep" }, async () => {
  const { run } = project(`import { ping } from "lightcone/protocols/ping";
import { asynchronous, sweep, systemModel } from "lightcone/simulation";
export const seeds = { from: 1, count: 3 };
const late = { ...ping(), eventually: { "it ends": { withinMs: 900, holds: () => false } } };
const options = { nodes: 3, model: systemModel({ timing: asynchronous() }), until: { events: 4 } };
export default (range) => sweep(late, options, range);`);
  const untested = { status: 2, printed: expect.stringContaining("? it ends: never decided") };
  expect(await run("sweep rally.ts --workers 1")).toEqual(untested);
  expect((await run("sweep rally.ts --workers 1 --count 1")).status).toBe(2);
  expect((await run("sweep rally.ts --workers 1 --part 1/1")).status).toBe(0);
  expect(await run("merge rally.parts")).toEqual(untested);
});

test(
  "tasks of Slurm and Kubernetes in different folders give the output and the file of a single run",
  { tags: "deep" },
  async () => {
    const here = project(moduleWith("rallies"));
    const single = await here.run("sweep rally.ts --workers 2");
    const expected = summaryToJson(rallies({ from: 5, count: 50 }));
    expect([single.status, here.read("rally.summary.json")]).toEqual([0, expected]);
    rmSync(join(here.cwd, "rally.summary.json"));

    vi.stubEnv("SLURM_ARRAY_TASK_ID", "2");
    expect((await here.run("sweep rally.ts --part auto/2 --workers 1")).status).toBe(0);
    expect((await here.run("merge rally.parts")).printed).toContain("Part 1 of 2 is missing");

    const there = project(`// Comments do not count.\n${moduleWith("rallies")}`, "deeper");
    vi.stubEnv("SLURM_ARRAY_TASK_ID", undefined);
    vi.stubEnv("JOB_COMPLETION_INDEX", "0");
    await there.run("sweep rally.ts --part auto/2 --workers 1 --out ../../shared", lightcone);
    expect(readdirSync(join(top, "shared"))).toEqual(["rally-1-of-2.json"]);
    expect(await here.run("merge rally.parts ../shared rally.parts", lightcone)).toEqual(single);
    expect(here.read("rally.summary.json")).toBe(expected);
  },
);

test(
  "merge notices parts with other code, or with options from the environment",
  { tags: "deep" },
  async () => {
    const source = moduleWith(
      "(range) => ({ ...rallies(range), counts: { [process.env.NAME]: range.count } })",
    );
    const { cwd, run } = project(source);
    const runPart = (number: number, name: string) => {
      vi.stubEnv("NAME", name);
      return run(`sweep rally.ts --part ${number}/3 --workers 1`);
    };
    await runPart(1, "a");
    await runPart(2, "b");
    writeFileSync(join(cwd, "rally.ts"), source.replace("range.count", "range.count + 0"));
    await runPart(3, "a");
    const { printed } = await run("merge rally.parts");
    expect(printed).toMatch(/2-of-3.json does not belong .* options from the environment/);
    expect(printed).toMatch(/3-of-3.json does not belong .* the code or the options/);
  },
);

test("a violated property is a success for a part, and status 1 for the whole sweep", async () => {
  const { run } = project(moduleWith("(range) => ({ ...rallies(range), failed: rallies(range).reached })"));
  expect((await run("sweep rally.ts --part 1/1 --workers 1")).status).toBe(0);
  const { status, printed } = await run("merge rally.parts");
  expect([status, printed]).toEqual([1, expect.stringContaining("✗ it crosses ten times: violated in")]);
});

test.each([
  ["export default (", "rally.ts:1:17"],
  ['throw new Error("no luck");', "fails while it loads"],
  ["export const other = 1;", 'exports no function "default"'],
  ["export default () => 1;", "does not say how many seeds"],
  [moduleWith("async (range) => rallies(range)"), "returns no summary"],
  [moduleWith("({ from }) => rallies({ from, count: 3 })"), "its summary has 3 runs"],
  [moduleWith("({ count }) => ({ ...rallies({ from: 5, count }), reached: {} })"), "run in two halves"],
  [moduleWith("(range) => range.from > 30 ? range.a.b : rallies(range)"), "add --from 33 --count 7"],
])("a wrong module leaves no part behind (%#)", { tags: "deep" }, async (source, message) => {
  const { cwd, run } = project(source);
  const { status, printed } = await run("sweep rally.ts --part 1/1 --workers 1 --out .");
  expect(printed).toContain(message);
  expect([status, readdirSync(cwd)]).toEqual([2, ["rally.ts"]]);
});

const withService = `import { asynchronous, sweep, systemModel } from "lightcone";
import { loadService } from "lightcone/node";
import { defineServices } from "lightcone/services";
const app = await loadService(new URL("./app.ts", import.meta.url));
const protocol = defineServices({ app }, { always: { "it is polite": ([{ state }]) => state.greets } });
export const seeds = { from: 1, count: 4 };
export default (range) => sweep(protocol, { nodes: 1, model: systemModel({ timing: asynchronous() }) }, range);`;

function serviceProject(greets = "true") {
  const made = project(withService, "my café");
  writeFileSync(join(made.cwd, "app.ts"), `export default ({ report }) => report({ greets: ${greets} });`);
  return made;
}

test("a sweep loads a service from beside its module", async () => {
  const result = await serviceProject().run("sweep rally.ts --workers 1");
  expect(result).toMatchObject({ status: 0, printed: expect.stringContaining("✓ it is polite") });
});

test("the code of a sweep includes its services, but not their folder", { tags: "deep" }, async () => {
  async function codeOf(greets: string) {
    const { cwd, run, read } = serviceProject(greets);
    await run("sweep rally.ts --workers 2 --part 1/1");
    return /"code": ?"(\w+)"/.exec(read(`rally.parts/${readdirSync(join(cwd, "rally.parts"))[0]}`))![1];
  }
  const code = await codeOf("true");
  expect(await codeOf("true")).toBe(code);
  expect(await codeOf("Math.random() < 2")).not.toBe(code);
});
