/** Uses the labs that come with Lightcone as a student would, in an empty folder. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { built } from "../../test/built.ts";

const outside = mkdtempSync(join(tmpdir(), "student-"));
afterAll(() => rmSync(outside, { recursive: true }));

function folderWith(files: Record<string, string> = {}) {
  const cwd = mkdtempSync(join(outside, "work-"));
  const read = (name: string) => readFileSync(join(cwd, name), "utf8");
  function write(name: string, text: string) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
  async function lab(line: string, more = {}) {
    let text = "";
    const status = await built.main(`lab ${line}`.split(" "), {
      cwd,
      print: (part) => void (text += part),
      ...more,
    });
    expect(text).not.toMatch(/stages\/|stage\.md|lab\.md|labs\/\w+\/\w/);
    expect(text).not.toMatch(/(?<!npx --no )lightcone lab \w+ [a-z]/); // a suggestion must work when it is pasted
    return { status, text };
  }
  for (const [name, text] of Object.entries(files)) write(name, text);
  return { cwd, read, write, lab };
}

/** An answer to the first stage of `shards` whose work is in another file. */
const importing = (path: string) => `import { spread } from "${path}";
export const rebalance = (owners: string[], groups: string[]) => spread(owners, groups);
export type Names = string[];
export const group = {}, client = {}, facts = {};`;
const spread = "export const spread = (owners, groups) => owners.map(() => groups[0]);";

test("a task is shown whole, and its hints one at a time", async () => {
  const { lab } = folderWith();
  const task = await lab("task raft --stage 2");
  expect(task.text).toMatch(/^# Stage 2: [^]*A server votes for at most one[^]*--stage 2 --hint\n$/);
  expect((await lab("task raft --hint --stage 2")).text).toMatch(/^Hint 1 of .*\n.*\.\n\n.*--hint 2\n$/);
  expect((await lab("task raft --stage 2 --hint 99")).text).toMatch(/Hint 2 of [^]*no more hints/);
});

test.each([
  "task raft --hint",
  "task raft --stage 1 --hint 0",
  "task raft --stage 1 --hint 1.5",
  "new raft a.ts --hint",
])("a wrong request for hints has status 2: %s", { tags: "deep" }, async (line) =>
  expect((await folderWith().lab(line)).status).toBe(2),
);

test("a failure offers a hint, and --hint prints it", { tags: "deep" }, async () => {
  const { lab } = folderWith();
  await lab("new shards a.ts");
  expect((await lab("check shards a.ts")).text).toContain("lab task shards --stage 1 --hint\n");
  expect((await lab("check shards a.ts --hint")).text).toContain("Hint 1 of");
  expect(JSON.parse((await lab("check shards a.ts --hint 2 --json")).text).stages[0].hints).toHaveLength(2);
});

test(
  "a new file imports no path that tsc refuses, and replaces no supplied file",
  { tags: "deep" },
  async () => {
    const { lab, read } = folderWith({ "supplied/cluster.ts": "// mine", "package.json": "{}" });
    expect((await lab("new shards a.ts --stage 4")).text).toContain("type=module");
    expect(read("a.ts")).toContain('from "./supplied/cluster.js"');
    expect(read("supplied/cluster.ts")).toBe("// mine");
  },
);

test.each([
  ["./helper.ts", { "helper.ts": spread }],
  ["./helper.js", { "helper.ts": spread }],
  ["./helper", { "helper.js": spread }],
  ["./checks", { "checks/index.ts": `import { Names } from "../a.js";\nconst none: Names = [];\n${spread}` }],
  [
    "./checks/scenario",
    {
      "checks/scenario.ts": `import { shardOf } from "../supplied/cluster.ts";\nshardOf("x");\n${spread}`,
      "supplied/cluster.ts": "this copy is broken",
    },
  ],
])("a solution may import %s", { tags: "deep" }, async (path, files) => {
  const { text } = await folderWith({ "a.ts": importing(path), ...files }).lab("check shards a.ts --stage 1");
  expect(text).toContain("✓ every shard belongs to one of the groups");
  expect(text).not.toContain("Type error");
});

test.each([
  ['import { x } from "./none.ts"; x;', "lib/b.ts:2:1  There is no file ./lib/none.ts"],
  ["const x = f<A, B>([1);", "lib/b.ts:2:21  A `]` is missing"],
  ['import { rebalance } from "../a"; rebalance;', 'lib/b.ts:2:1  This file and "../a" import each other'],
  ['import { raft } from "lightcone/protocols/raft"; raft;', "lib/b.ts:2:1  This answer may not import"],
  ["let n = 0; export const next = () => n++;", "lib/b.ts:2:38  This line changes `n`"],
  ["URL;", "lib/b.ts:2:1  An answer cannot use the global"],
  ["null.x;", "lib/b.ts:2:6  TypeError"],
  ["while (true);", "lib/b.ts:2  A loop does not end"],
  ['const n: number = "1";', "lib/b.ts:2:7  Type error"],
])("a mistake in a further file has its name and line: %s", { tags: "deep" }, async (code, words) => {
  const { lab } = folderWith({ "a.ts": importing("./lib/b.ts"), "lib/b.ts": `${spread}\n${code}` });
  expect(await lab("check shards a.ts --stage 1")).toEqual({
    status: 1,
    text: expect.stringContaining(words),
  });
});

test("a receipt cannot import the files next to it", { tags: "deep" }, async () => {
  const receipt = { format: "lightcone-receipt", lesson: "labs/shards", answer: importing("./b.ts") };
  const { lab } = folderWith({ "receipt.json": JSON.stringify(receipt), "b.ts": spread });
  expect((await lab("check shards receipt.json")).text).toContain("an answer is one file");
});

/** The line of the starter that these tests replace. */
const changedLineIn = (starter: string) =>
  starter.split("\n").findIndex((line) => line.includes("return [state];")) + 1;

test("grade names the line of a syntax error and of an endless loop", { tags: "deep" }, async () => {
  const common = {
    format: "lightcone-receipt",
    version: 2,
    cells: [],
    seed: 1,
    budget: 1,
    packages: {},
    verdict: "",
  };
  const { lab, read, write, cwd } = folderWith();
  await lab("new raft a.ts");
  const bodies = {
    A: "return [state;",
    B: "while (true);",
    C: 'while (true) JSON.stringify("x".repeat(5000));',
  };
  for (const [student, body] of Object.entries(bodies)) {
    const answer = read("a.ts").replace("return [state];", body);
    const receipt = { ...common, student, lesson: "labs/raft", exercise: "answer", answer };
    write(`in/receipt-${student}.json`, JSON.stringify(receipt));
  }
  let text = "";
  await built.main(["grade", "in"], { cwd, stallSeconds: 5, print: (part) => void (text += part) });
  const line = changedLineIn(read("a.ts"));
  expect(text).toMatch(new RegExp(`A,1-.*Line ${line}: A \`]\` is missing`));
  expect(text).toMatch(new RegExp(`B,1-.*Line ${line}: A loop in onRequest at node A`));
  expect(text).toMatch(new RegExp(`C,1-.*ine ${line}.*in onRequest at node A`));
});

test("--html does not replace a further file", { tags: "deep" }, async () => {
  const { lab } = folderWith({ "a.ts": importing("./b.ts"), "b.ts": spread });
  expect((await lab("check shards a.ts --html b.ts")).status).toBe(2);
});

test("--watch notices a missing file that is created, and its changes", { tags: "deep" }, async () => {
  const { lab, write } = folderWith({ "a.ts": importing("./b") });
  const versions = ["const broken = (;", spread];
  const errors = [];
  let interrupt;
  function print(line: string) {
    errors.push(JSON.parse(line).stages[0].error?.file ?? null);
    if (versions.length === 0) return interrupt();
    write("b.ts", versions.shift());
  }
  const interrupted = () => new Promise((resolve) => (interrupt = resolve));
  await lab("check shards a.ts --stage 1 --watch --json", { print, interrupted });
  expect(errors).toEqual(["a.ts", "b.ts", null]);
});

test.each([
  ["while (true);", 600, "A loop in onRequest at node A does not end"],
  ['while (true) JSON.stringify("x".repeat(5000));', 5, "in onRequest at node A"],
])("an endless loop names its handler: %s", { tags: "deep" }, async (loop, stallSeconds, words) => {
  const { lab, read, write } = folderWith();
  await lab("new raft a.ts");
  const line = changedLineIn(read("a.ts"));
  write("a.ts", read("a.ts").replace("return [state];", loop));
  const { text } = await lab("check raft a.ts --stage 1", { stallSeconds });
  expect(text).toContain(`a.ts:${line}  `);
  expect(text).toContain(words);
});

test("a stage names the line of a method that a catch hides", async () => {
  const { lab, read, write } = folderWith();
  await lab("new shop a.ts");
  const lines = read("a.ts").split("\n");
  const place = lines.findIndex((line) => line.includes("return await fetch"));
  write("a.ts", lines.toSpliced(place, 0, "try { AbortSignal.timeOut(5); } catch {}").join("\n"));
  expect((await lab("check shop a.ts --stage 1 --seed 1")).text).toContain(
    `a.ts:${place + 1}  \`AbortSignal.timeOut\` is not a function here.`,
  );
});

test(
  "an async lab gives types and advice for async code, although the answer imports nothing",
  { tags: "deep" },
  async () => {
    const { lab, read, write } = folderWith();
    await lab("new shop a.ts");
    const start = read("a.ts");
    const check = async (answer: string) => {
      write("a.ts", answer);
      return (await lab("check shop a.ts --stage 1")).text;
    };
    const untouched = await check(start);
    expect(untouched).toContain("gives up after five seconds");
    expect(untouched).toMatch(/continues at line \d+ of a\.ts/);
    expect(untouched).not.toMatch(/a\.ts:\d/);
    expect(await check(start.replace("return await fetch", "sleep(1); return await fetch"))).toContain(
      "Nothing waits for `sleep`",
    );
    expect(
      await check(`let calls = 0;\n${start.replace("return await fetch", "calls++; return await fetch")}`),
    ).toContain("into the function that starts the service");
  },
);
