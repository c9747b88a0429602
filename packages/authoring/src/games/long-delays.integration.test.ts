import { expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { courseWith } from "../../test/course-with.ts";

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
  checks: { "nobody enters late": ({ door }) => door.entries.every((ms: number) => ms < 1_500) || "Ann is late." },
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
const line = "`faults: { delay: true, longestDelayMs: 10_000 }`";

function doorCourse(options: string, files = {}) {
  const parts = [{ title: "Part", summary: "All.", lessons: [{ slug: "a", path: "a/lesson.mdx" }] }];
  const { folder } = courseWith({
    "course.json": JSON.stringify({ title: "Doors", description: "Made for tests.", parts }),
    "a/lesson.mdx": lesson(options),
    "a/exercises/visit/start.ts": answer(1_400, 99_000),
    "a/exercises/visit/solution.ts": answer(0, 1_500),
    ...files,
  });
  return async (...command: string[]) => {
    const { status, printed } = await courseIn(folder, command);
    return `${status} ${printed.join("\n")}`;
  };
}

test("only a whole check advises longestDelayMs, and it still passes", async () => {
  const run = doorCourse(short);
  expect(await run("record")).not.toContain("longestDelayMs");
  expect(await run("check", "--quick")).not.toContain("longestDelayMs");
  const printed = await run("check");
  expect(printed).toMatch(/^0 [^]*mdx:24:3 +warning: the opponent tries only short delays/);
  expect(printed).toContain(line);
});

test("a wrong answer that a long delay would refute gets that advice alone", async () => {
  const printed = await doorCourse(short, wrong)("record");
  expect(printed).toMatch(/^1 .*1 problem\s+\S+ +\S+wrong-careless.ts passes, because/);
  expect(printed).toContain(line);
  expect(printed).not.toContain("stricter");
});

const attacks = 'repair: { text: "", moves: { Slow: { delay: "Call", forMs: 500 } }, attacks: [["Slow"]] }';

const withLongTimer = `async function visit() {
  setTimeout(() => {}, 30_000);
  await fetch("http://door/entries", { method: "POST", body: "1500" });
}
`;

test.each([
  ["the goal has it", goal(", faults: { delay: true, longestDelayMs: 10_000 }"), wrong],
  ["the solution would fail", short, { "a/exercises/visit/solution.ts": careless }],
  ["the delays of the menus are longer", short, { "a/exercises/visit/solution.ts": withLongTimer }],
  ["an attack lists a delay", goal(`, faults: { delay: true }, ${attacks}`), {}],
])("there is no advice if %s", { tags: "deep" }, async (_, options, files) => {
  const run = doorCourse(options, files);
  await run("record");
  expect(await run("check")).toMatch(/^0 (?![^]*longestDelayMs)/);
});

test.each([
  [goal(""), "cut: true, lose: true, delay: true, longestDelayMs"],
  [`cases: { Slow: run.drawn({ ${short} }) }`, `the case “Slow”, write ${line}`],
])("the advice fits %s", { tags: "deep" }, async (options, words) => {
  const run = doorCourse(options);
  await run("record");
  expect(await run("check")).toContain(words);
});
