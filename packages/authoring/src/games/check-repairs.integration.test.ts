import { afterAll, expect, test } from "vitest";
import { courseWith } from "../../test/course-with.ts";
import { recordLesson } from "../check/lesson.ts";
import { checkLesson } from "../../test/check-lesson.ts";
import { formatProblem } from "../course/problem.ts";
import type { Runner } from "../execute/execute.ts";

const lessonWith = (round: string) => `---
title: News
summary: A tells B.
---

\`\`\`ts cell id=plan
const copies = 1;
\`\`\`

\`\`\`ts cell id=game
import { effects, simulate, steady } from "lightcone/simulation";
const news = {
  name: "news",
  onTimer: {},
  init: () => [{ knows: false }],
  onRequest: (state) => [state, ...Array(copies).fill(effects().send("B", { type: "News" }))],
  onMessage: { News: () => [{ knows: true }] },
};
simulate(news, { nodes: 2, model: steady({ latencyMs: 10, loss: 0 }), patienceMs: 100 }).drawn({
  moves: { Tell: { client: "Ann", at: "A", operation: { f: "tell" } } },
  goal: {
    text: "Keep the news from B.",
    moves: 2,
    faults: { lose: ["News"] },
    atEnd: ({ states, faults }) => faults.length > 0 && !states.B.knows,
    solution: ["Tell", "Lose News"],
    duty: { text: "B must hear.", play: ["Tell"], atEnd: ({ states }) => states.B.knows },
    repair: { text: "Repair it.", ${round} },
  },
});
\`\`\`

## The proof
`;

const entry = { slug: "news", path: "news/lesson.mdx" };
const table = {
  title: "Games",
  description: "A game.",
  parts: [{ title: "One", summary: "A game.", lessons: [entry] }],
};
const sending = (copies: number | string) => `/** It sends ${copies}. */\nconst copies = ${copies};\n`;
const solved = { "game/solution.ts": sending(2) };

const runners: Runner[] = [];
afterAll(() => Promise.all(runners.map((runner) => runner.end())));

async function errorsOf(
  files: Record<string, string>,
  { round = 'cell: "plan", proof: "the-proof"', ...options } = {},
) {
  const { folder, open } = courseWith({
    "course.json": JSON.stringify(table),
    [entry.path]: lessonWith(round),
    ...Object.fromEntries(Object.entries(files).map(([path, text]) => [`news/repairs/${path}`, text])),
  });
  const context = { root: folder, typeCheck: () => [], stallSeconds: 60, runners, ...options };
  await recordLesson({ ...context, course: open() }, entry);
  const { problems = [] } = await checkLesson({ ...context, course: open() }, entry);
  return problems.filter(({ severity }) => severity !== "warning").map(formatProblem);
}

test("wrong repairs lose or fail the duty", async () =>
  expect(await errorsOf({ "game/wrong-one.ts": sending(1), "game/wrong-none.ts": sending(0) })).toEqual([]));

test("a folder `repairs` may have another use", async () =>
  expect(await errorsOf({ "notes.md": "# Repairs", "pictures/tree.svg": "" })).toEqual([]));

test.each([
  [solved, /solution.ts.*no repair exists/s],
  [{ "game/right-three.ts": sending(3) }, /right-three.ts.*no repair exists/s],
  [{ "game/wrong-two.ts": sending(2) }, /wrong-two.ts.*survives the opponent/s],
  [{ "game/wrong-typo.ts": sending("") }, /cannot be judged.*Line 2 of `plan`/s],
  [{ "game/wrong-throws.ts": sending(-1) }, /cannot be judged.*The code throws/s],
  [{ "game/wrong-empty.ts": "/** Nothing. */" }, /cannot be judged.*uses nothing/s],
  [{ "game/wrong-one.ts": "const copies = 1;" }, /why the repair is wrong/],
  [{ "game/hint.md": "More." }, /Rename it to hints.md/],
  [{ "game/test.ts": "" }, /Its files are wrong-NAME.ts and hints.md/],
  [{ "gane/solution.ts": "" }, /no cell for the folder repairs\/gane.*Did you mean/s],
  [{ "solution.ts": "" }, /not in the folder of a game/],
  [{ "plan/solution.ts": "" }, /`plan` shows no game with a second round/],
])("%j is an error", async (files, error) =>
  expect(await errorsOf(files)).toEqual([expect.stringMatching(error)]),
);

test("a repair in a cell without a proof is refused, with the way to an exercise", async () =>
  expect(await errorsOf(solved, { round: 'cell: "plan"' })).toEqual([
    expect.stringMatching(/`duty` counts only in a second round with a `proof`.*Remove/s),
    expect.stringMatching(/nothing judges this `repair`.*<Exercise id="plan" scene="game">/s),
    expect.stringMatching(/solution.ts.*only an exercise.*scene="game"/s),
  ]));

test("a round that names an exercise needs that exercise, and refuses a folder of repairs", async () =>
  expect(await errorsOf(solved, { round: 'exercise: "more"' })).toEqual([
    expect.stringContaining("unknown exercise"),
    expect.stringContaining("is an exercise"),
  ]));

test("a round that is an exercise has no cell", async () =>
  expect(await errorsOf({}, { round: 'exercise: "more", cell: "plan"' })).toContainEqual(
    expect.stringContaining("`cell` counts only in a second round with a `proof`"),
  ));

test("a quick check judges only the first wrong repair", async () => {
  const files = { "game/wrong-a.ts": sending(2), "game/wrong-b.ts": sending(2) };
  expect(await errorsOf(files, { quick: true })).toEqual([expect.stringContaining("wrong-a.ts")]);
});
