/** Creates a lab outside of this repository, and uses it as its author and its students would. */
import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { built } from "../../test/built.ts";

const outside = mkdtempSync(join(tmpdir(), "my labs "));
const course = join(outside, "course");
const read = (file: string) => readFileSync(join(course, file), "utf8");
const write = (file: string, text: string | Buffer) => writeFileSync(join(course, file), text);
const solution = () => read("labs/set/solution.ts");

async function lightcone(line: string, cwd = course) {
  let printed = "";
  const status = await built.main(line.split(" "), { cwd, print: (text) => void (printed += text) });
  return [status, printed] as const;
}
const saying = (status: number, text: string | RegExp) => [status, expect.stringMatching(text)];

beforeAll(async () => {
  await lightcone("new course", outside);
  await lightcone("new lab Set");
  await lightcone("lab new set first.ts --stage 2");
});
afterAll(() => rmSync(outside, { recursive: true }));

test("a new lab catches its bugs, and a harmless bug is reported", async () => {
  const file = "labs/set/stages/02-restarts/bugs.md";
  write(file, `${read(file)}\n## harmless\n- says: x\n\`\`\`diff\n- [saved]\n+ [{ ...saved }]\n\`\`\`\n`);
  expect(await lightcone("lab verify set")).toEqual(
    saying(1, /^(✓ .*\n){5}✗ .*harmless passes stage 2\n.*\n$/),
  );
});

test("the status says whether the stages pass, and the reports show the failure", async () => {
  write("windows.ts", Buffer.from(`\uFEFF${read("first.ts").replaceAll("\n", "\r\n")}`, "utf16le"));
  expect(await lightcone("lab check set windows.ts --stage 1 --seed 77")).toEqual(
    saying(0, "passes with seed 77"),
  );
  const [status, json] = await lightcone("lab check set windows.ts --json --html run.html");
  expect([status, JSON.parse(json)]).toMatchObject([
    1,
    { passes: false, stages: [{ passes: true }, { checks: [{ reason: "not linearizable" }] }] },
  ]);
  expect(read("run.html")).toContain("<svg");
});

test(
  "a check that the solution leaves untested passes neither for its author nor for a student",
  { tags: "deep" },
  async () => {
    const file = "labs/set/stages/01-requests/checks.ts";
    const original = read(file);
    onTestFinished(() => write(file, original));
    write(file, original.replace("seeds: 5", 'seeds: 5, sometimes: { "pigs fly": () => false }'));
    expect(await lightcone("lab verify set --only solution --stage 1")).toEqual(
      saying(1, /^✗ .* a check of stage 1 tests nothing/),
    );
    expect(await lightcone("lab check set first.ts --stage 1")).toEqual(
      saying(1, /\? reads return all added numbers \(untested\)/),
    );
    expect(await lightcone("lab check set first.ts --stage 1 --seed 1")).toEqual(
      saying(1, /No check fails with seed 1, but some are untested/),
    );
    expect(await lightcone("lab verify set --only solution --stage 1 --seed-factor 0.5")).toEqual(
      saying(0, /^✓ solution needs more seeds for stage 1/),
    );
  },
);

test("as in the page, an answer cannot change built-in objects", async () => {
  write("patching.ts", `Array.prototype.last = 1;\n${solution()}`);
  expect(await lightcone("lab check set patching.ts --stage 1 --json")).toEqual(saying(1, "not extensible"));
});

test("an exception has its line and the prints before it", { tags: "deep" }, async () => {
  write(
    "throws.ts",
    solution().replace("const operation", 'console.log("asked"); state.log.length;\nconst operation'),
  );
  expect(await lightcone("lab check set throws.ts")).toEqual(saying(1, /Prints:\s.*asked[^]*throws\.ts:14 /));
});

test("a failing stage lists type errors first, but asks for no annotations", { tags: "deep" }, async () => {
  const untyped = `defineProtocol({
    name: "untyped",
    init: () => [{ seen: [], last: null }, effects().setTimer("tick", { afterMs: 1 })],
    onMessage: { Hello: (state, { n }) => [{ seen: [...state.seen, n], last: n }] },
    onTimer: { tick: (state, { self }) => [state, effects().send(self, { type: "Hello", n: 1 })] },
  });`;
  write(
    "types.ts",
    `const count: number = "1";\nconst log = (x) => console.log(x);\n${read("first.ts")}${untyped}`,
  );
  const [, text] = await lightcone("lab check set types.ts --stage 2");
  expect(text.match(/.*Type error:.*/g)).toEqual([text.split("\n")[1]]);
  expect(text).toContain("types.ts:1:7  Type error: Type 'string' is not assignable");
});

test.each([
  ["const disk = { values: [] }; const save = (to, values) => (to.values = values);", "share no memory"],
  ["const disk = new Set(); const save = (to, values) => (to.add(values), values);", "share no memory"],
  ["const disk = 0; const save = ((count) => () => [count++])(0);", "share no memory"],
  // Repeating a call does not reveal this variable, but it carries values from one run into the next.
  [
    "const disk = 0; const save = ((all) => (_, values) => (all = [...new Set([...all, ...values])]))([]);",
    "not linearizable",
  ],
])("a hidden shared variable fails too: %s", { tags: "deep" }, async (code, text) => {
  write(
    "shared.ts",
    `${read("first.ts").replace("const values =", "state = { values: save(disk, state.values) }; $&")}\n${code}`,
  );
  expect(await lightcone("lab check set shared.ts --stage 1")).toEqual(saying(1, text));
});

test.each([
  ["lab check sets first.ts", "Did you mean `set`"],
  ["lab check set missing.ts --json", '"error":"There is no file'],
  ["lab check first.ts", "^The name of the lab is missing"],
  ["lab new work/first", "^The name of the lab is missing"],
  ["lab check set labs", "not a file"],
  ["lab check set course.json", "neither code nor a receipt"],
  ["lab check set first.ts --stage 3", "no stage"],
  ["lab check set first.ts --seed x --json", '"error":"--seed'],
  ["lab check set first.ts --html first.ts", "the file to check"],
  ["lab new set first.ts", "exists already"],
  ["new lab Set", "already has a lab"],
])("bad input has status 2: %s", async (line, text) => {
  expect(await lightcone(line)).toEqual(saying(2, text));
});

test("--watch follows a file that an editor replaces", async () => {
  write("watched.ts", "export const server = (");
  const verdicts: boolean[] = [];
  let interrupt: (value?: unknown) => void;
  function print(line: string) {
    if (verdicts.push(JSON.parse(line).passes) > 1) return interrupt();
    write("saved.tmp", solution());
    renameSync(join(course, "saved.tmp"), join(course, "watched.ts"));
  }
  const interrupted = () => new Promise((resolve) => (interrupt = resolve));
  await built.main("lab check set watched.ts --stage 1 --watch --json".split(" "), {
    cwd: course,
    print,
    interrupted,
  });
  expect(verdicts).toEqual([false, true]);
});

test(
  "grade has a row for each stage, and refuses forbidden imports in labs and exercises",
  { tags: "deep" },
  async () => {
    const lesson = "lessons/first-lesson/lesson.mdx";
    write(lesson, read(lesson).replace('id="patient-enough"', "imports={[]} $&"));
    const importing = 'import { ping } from "lightcone/protocols/ping";\n';
    const common = {
      format: "lightcone-receipt",
      version: 2,
      cells: [],
      seed: 1,
      budget: 1,
      packages: {},
      verdict: "",
    };
    for (const [student, lesson, exercise, answer] of [
      ["A", "labs/set", "answer", read("first.ts")],
      ["B", "labs/set", "answer", importing + solution()],
      [
        "C",
        "first-lesson",
        "patient-enough",
        importing + read("lessons/first-lesson/exercises/patient-enough/solution.ts"),
      ],
    ])
      write(`receipt-${student}.json`, JSON.stringify({ ...common, student, lesson, exercise, answer }));
    const rows = [
      "A,1-requests,passes",
      "A,2-restarts,fails",
      "B,1-requests,fails.*may not import",
      "B,2-restarts,fails,Stage 1 must",
      "C,patient-enough,fails.*may not import",
    ];
    expect(await lightcone("grade .")).toEqual(saying(1, new RegExp(rows.join(".*\\s+"))));
  },
);
