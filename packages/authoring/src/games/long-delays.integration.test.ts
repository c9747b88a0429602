import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { courseWith } from "../../test/course-with.ts";
import { receiptFor } from "../../test/receipt-for.ts";

const lesson = (options: string) => `---
title: The door
summary: A ticket expires.
objectives: [expire]
---

<Exercise id="visit" title="Visit" scene="door">

Change \`visit\`, so that nobody enters late.

</Exercise>

\`\`\`ts cell id=door
import { type Routes, simulateServices } from "lightcone/services";

const app: Routes = { "POST /visit": () => visit() };
const door: Routes = {
  state: { entries: [] },
  "POST /entries": ({ state, body }) => performance.now() < body && state.entries.push(performance.now()),
};
const run = simulateServices({ app, door }, { requests: [{ client: "Ann", operation: "POST /visit" }] });

run.drawn({
  ${options},
  checks: {
    "nobody enters late": ({ door }) => door.entries.every((ms: number) => ms < 1_500) || "Ann is late.",
    "Ann enters": ({ door }) => door.entries.length > 0 || "Ann stays outside.",
  },
});
\`\`\`
`;

const answer = (waitMs: number, expiresMs: number) => `async function visit() {
  await new Promise((wake) => setTimeout(wake, ${waitMs}));
  await fetch("http://door/entries", { method: "POST", body: "${expiresMs}" });
}
`;
const careless = answer(0, 99_000);
const goal = (rest: string) => `goal: { text: "Make Ann late.", moves: 1${rest} }`;
const short = goal(", faults: { delay: true }");
const wrong = { "a/exercises/visit/wrong-careless.ts": `/** When does it expire? */\n${careless}` };

function doorCourse(options: string, files = {}) {
  const parts = [{ title: "Part", summary: "All.", lessons: [{ slug: "a", path: "a/lesson.mdx" }] }];
  const { folder } = courseWith({
    "course.json": JSON.stringify({ title: "Doors", description: "Made for tests.", parts }),
    "a/lesson.mdx": lesson(options),
    "a/exercises/visit/start.ts": answer(1_400, 99_000),
    "a/exercises/visit/solution.ts": answer(0, 1_500),
    ...files,
  });
  async function run(...command: string[]) {
    const { status, printed } = await courseIn(folder, command);
    return `${status} ${printed.join("\n")}`;
  }
  return { run, folder, recording: join(folder, "a/recorded/exercises/visit.json") };
}

test("long delays refute a wrong answer unasked, and spare the check that the solution breaks under them", async () => {
  const right = { "a/exercises/visit/right-earlier.ts": answer(0, 1_400) };
  const { run, recording } = doorCourse(short, { ...wrong, ...right });
  expect(await run("record")).toMatch(/^0 /);
  expect(JSON.parse(readFileSync(recording, "utf8"))).toMatchObject({
    version: 4,
    baseline: { violates: [], breaksUnderLongDelays: ["check 2"] },
  });
  expect(await run("check")).toMatch(/^0 [^]*a long delay makes the solution of `visit` fail “Ann enters”/);
});

test("grade judges by the same baseline", async () => {
  const { run, folder } = doorCourse(short);
  mkdirSync(join(folder, "class"));
  for (const [name, text] of Object.entries({ careful: answer(0, 1_400), careless })) {
    const receipt = await receiptFor(folder, "a", text, "");
    writeFileSync(join(folder, `class/${name}.json`), JSON.stringify(receipt));
  }
  await run("grade", "class", "--out", "answers.csv");
  const rows = readFileSync(join(folder, "answers.csv"), "utf8");
  expect(rows).toMatch(/careful.*passes/);
  expect(rows).toMatch(/careless.*fails.*Ann is late/);
});

test("longestDelayMs only sets their limit", async () => {
  const { run } = doorCourse(goal(", faults: { delay: true, longestDelayMs: 1_000 }"), wrong);
  expect(await run("record")).toMatch(/^1 [^]*wrong-careless.ts.*passes[^]*`faults` or `moves`/);
});

test("a recording of version 2, which has no baseline, still passes the check", async () => {
  const { run, recording } = doorCourse(short, wrong);
  await run("record");
  const { id, solution, wrong: reasons, test: wordings } = JSON.parse(readFileSync(recording, "utf8"));
  const older = { id, solution, wrong: reasons, test: wordings };
  writeFileSync(recording, JSON.stringify({ ...older, version: 2, release: "1.4.0" }));
  expect(await run("check", "--quick")).toMatch(/^0 /);
});
