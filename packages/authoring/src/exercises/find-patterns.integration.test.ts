/** `record` distinguishes wrong answers that fail the same check, and stores nothing of their code. */
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";

const lesson = `---
title: Seats
summary: Two servers sell one seat.
---

<Exercise id="book" title="One seat" scene="last-seat" graded>

Sell the seat once.

</Exercise>

\`\`\`ts cell id=last-seat
import { type Routes, simulateServices } from "lightcone/services";

const app: Routes = { "POST /seat": () => book() };
const store: Routes = { state: { count: 0 }, "POST /count/:key": ({ state }) => (state.count += 1) };

simulateServices({ east: app, west: app, store }).drawn({
  scenarios: {
    request: ({ any }) => ({ at: any.of("east", "west"), operation: "POST /seat" }),
    limits: { customers: 2, lose: { times: 1 } },
  },
  checks: { "the seat is sold once": (_, answers) => answers.filter(({ result }) => result === true).length <= 1 },
});
\`\`\`

<Exercise id="double" title="Twice" graded>

Double a number.

</Exercise>
`;

const asking = (key: string, timeoutMs: number, ifSilent: boolean) => `async function book() {
  const signal = AbortSignal.timeout(${timeoutMs});
  const response = await fetch("http://store/count/${key}", { method: "POST", signal }).catch(() => null);
  return response === null ? ${ifSilent} : (await response.json()) === 1;
}`;
const double = (body: string) => `const double = (n: number): number => ${body};`;
const doubling = (most: number) => `import { judge, overInputs } from "lightcone/checkers/judge";
judge({
  "it doubles": () =>
    overInputs(double, (pick) => {
      const n = pick.integer(0, ${most});
      return { args: [n], expected: n + n };
    }),
});`;

const files = {
  "course.json": JSON.stringify({
    title: "Seats",
    description: "Made for tests.",
    parts: [{ title: "Part", summary: "All.", lessons: [{ slug: "a", path: "lesson.mdx" }] }],
  }),
  "lesson.mdx": lesson,
  "exercises/book/start.ts": "const book = async () => true;",
  "exercises/book/solution.ts": asking("secret", 500, false),
  "exercises/book/wrong-fails-open.ts": `/** Is silence a yes? */\n${asking("secret", 500, true)}`,
  "exercises/book/wrong-patient.ts": `/** @like wrong-fails-open */\n${asking("another-secret", 900, true)}`,
  "exercises/book/wrong-in-memory.ts":
    "/** Who counts for both? */\nlet count = 0;\nconst book = async () => ++count === 1;",
  "exercises/double/start.ts": double("n"),
  "exercises/double/solution.ts": double("2 * n"),
  "exercises/double/test.ts": doubling(10),
  "exercises/double/final-test.ts": doubling(1_000),
  "exercises/double/wrong-adds-one.ts": `/** It adds one. */\n${double("n + 1")}`,
  "exercises/double/wrong-squares.ts": `/** It squares. */\n${double("n * n")}`,
  "exercises/double/wrong-cubes.ts": `/** It cubes. */\n${double("n ** 3")}`,
  "exercises/double/wrong-small.ts": `/** It stops. */\n${double("Math.min(2 * n, 100)")}`,
};

let root: string;
let recording: Awaited<ReturnType<typeof courseIn>>;
const recorded = async (id: string) =>
  JSON.parse(await readFile(join(root, `recorded/exercises/${id}.json`), "utf8"));

beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), "patterns-"));
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), text);
  }
  recording = await courseIn(root, ["record"]);
});
afterAll(() => rm(root, { recursive: true }));

test("two mistakes that fail one check have different patterns, and two forms of a mistake have the same", async () => {
  const { wrong, patterns } = await recorded("book");
  expect(wrong["in-memory"]).toBe(wrong["fails-open"]);
  expect(patterns["in-memory"]).not.toBe(patterns["fails-open"]);
  expect(patterns.patient).toBe(patterns["fails-open"]);
});

test("answers with the same pattern and different comments only cause a warning", () => {
  expect(recording.status, recording.printed.join("\n")).toBe(0);
  expect(recording.printed.join("\n").match(/\S+ {2}warning: .*fails exactly like \S+/g)).toEqual([
    expect.stringMatching(/wrong-squares\.ts.*wrong-cubes\.ts/),
  ]);
});

test("a probe quotes no call of an answer, and none comes from the final test", async () => {
  expect(JSON.stringify((await recorded("book")).probes)).not.toMatch(/secret|POST/);
  const { probes, patterns } = await recorded("double");
  expect(probes).toHaveLength(2);
  expect(patterns).not.toHaveProperty("small");
});

test("check replays the recorded probes, and notices a wrong answer with another pattern", async () => {
  await writeFile(join(root, "exercises/double/wrong-cubes.ts"), `/** It cubes. */\n${double("n ** 3 + 1")}`);
  const { printed } = await courseIn(root, ["check"]);
  expect(printed.join("\n").match(/the verdicts on the answers to \S+/g)).toEqual([
    "the verdicts on the answers to `double`",
  ]);
});
