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

async function errorsOf(files: Record<string, string>, { round = 'cell: "plan"', ...options } = {}) {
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

test("right repairs hold, and wrong ones lose or fail the duty", async () => {
  const files = {
    ...solved,
    "game/right-three.ts": sending(3),
    "game/wrong-one.ts": sending(1),
    "game/wrong-none.ts": sending(0),
  };
  expect(await errorsOf(files)).toEqual([]);
});

test("a folder `repairs` may have another use", async () =>
  expect(await errorsOf({ "notes.md": "# Repairs", "pictures/tree.svg": "" })).toEqual([]));

test.each([
  [{ "game/solution.ts": sending(1) }, /does not pass.*loses to \["Tell", "Lose/s],
  [
    { "game/right-none.ts": sending(0) },
    /right-none.ts.*In the play \["Tell"\], it fails the duty: B must hear/s,
  ],
  [{ "game/wrong-two.ts": sending(2) }, /wrong-two.ts.*survives the opponent/s],
  [{ "game/wrong-typo.ts": sending("") }, /cannot be judged.*Line 2 of `plan`/s],
  [{ "game/wrong-throws.ts": sending(-1) }, /cannot be judged.*The code throws/s],
  [{ "game/wrong-empty.ts": "/** Nothing. */" }, /cannot be judged.*uses nothing/s],
  [{ "game/wrong-one.ts": "const copies = 1;" }, /why the repair is wrong/],
  [{ "game/hint.md": "More." }, /Rename it to hints.md/],
  [{ "game/test.ts": "" }, /Its files are solution.ts, right-NAME.ts/],
  [{ "gane/solution.ts": "" }, /no cell for the folder repairs\/gane.*Did you mean/s],
  [{ "solution.ts": "" }, /not in the folder of a game/],
  [{ "plan/solution.ts": "" }, /`plan` shows no game with a second round/],
])("%j is an error", async (files, error) =>
  expect(await errorsOf({ ...solved, ...files })).toEqual([expect.stringMatching(error)]),
);

test.each([
  ['cell: "plan"', { "game/hints.md": "More." }, "has no solution.ts"],
  ['cell: "plan", proof: "the-proof"', solved, "no repair exists"],
  ['cell: "plan", proof: "the-proof"', { "game/wrong-two.ts": sending(2) }, "survives the opponent"],
  ['cell: "plan", ...(copies > 1 && { proof: "the-proof" })', solved, "does not pass"],
  [
    'cell: "plan", moves: { Crash: { crash: "B" } }, attacks: [["Tell", "Crash"]]',
    solved,
    "needs the move “Crash”",
  ],
  ['cell: "game"', solved, "changes the rules"],
])("a round with %s refuses %j", async (round, files, error) =>
  expect(await errorsOf(files, { round })).toEqual([expect.stringContaining(error)]),
);

test("a round that names an exercise needs that exercise, and refuses a folder of repairs", async () =>
  expect(await errorsOf(solved, { round: 'exercise: "more"' })).toEqual([
    expect.stringContaining("unknown exercise"),
    expect.stringContaining("is an exercise"),
  ]));

test("a quick check judges the solution and the first wrong repair", async () => {
  const files = {
    "game/solution.ts": sending(1),
    "game/right-a.ts": sending(1),
    "game/wrong-a.ts": sending(2),
    "game/wrong-b.ts": sending(2),
  };
  expect(await errorsOf(files, { quick: true })).toEqual([expect.stringContaining("solution.ts")]);
  expect(await errorsOf({ ...files, ...solved }, { quick: true })).toEqual([
    expect.stringContaining("wrong-a.ts"),
  ]);
});
