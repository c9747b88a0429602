/** After an edit that a lesson suggests, its later figures must still tell the truth. */
import { piecesOf } from "@lightcone/mdx";
import { createNotebook } from "@lightcone/cells";
import { afterAll, expect, test } from "vitest";
import { loadLesson } from "../load-lesson.ts";
import { course } from "../../src/course/folders.ts";
import { valueOf } from "./history.ts";
import { openRunner } from "./saved-edits.ts";

const { resultOf, end } = openRunner();
afterAll(end);

/** A lesson whose inputs have these values. */
async function lessonWith(slug: string, values: Record<string, unknown> = {}) {
  const lesson = valueOf(await loadLesson(course, slug));
  const inputs = lesson.inputs.map(
    (input) => ({ ...input, value: values[input.name] ?? input.value }) as typeof input,
  );
  return { ...lesson, inputs };
}

test.each([
  ["flp", "deputy-game"],
  ["method", "office-handlers"],
  ["two-generals", "attack-alone"],
])("no figure of %s depends on an attempt to repair %s", async (slug, id) => {
  const pieces = piecesOf(await lessonWith(slug));
  expect(pieces.map((piece) => piece.id)).toContain(id);
  expect(createNotebook(pieces).getDependents(id)).toEqual([]);
});

test.each([
  ["return [state, startTimer(40)];", "startTimer(40);", "onStart must return a list"],
  ["startTimer(40)", "startTimer()", "startTimer needs a number of milliseconds"],
  ["onTimeout(state", "onTimeOut(state", "The deputy needs its handler onTimeout"],
  ["if (state.decision !== null) return [state];", "", "B has decided on Oslo, and a decision is final"],
])("the deputy of flp explains the change from `%s` to `%s`", async (from, to, says) => {
  const lesson = await lessonWith("flp");
  const { id, source } = lesson.cells.find((cell) => cell.id === "deputy")!;
  const result = await resultOf(lesson, { id, source: source.replace(from, to) }, "deputy-game");
  expect(result.error?.message).toContain(says);
});

test("only the game of thresholds depends on an attempt to repair its scoreboard", async () => {
  const pieces = piecesOf(await lessonWith("thresholds"));
  expect(createNotebook(pieces).getDependents("ask-all")).toEqual(["high-score"]);
});

test.for([
  ["return toss();", '"7.5%"', "it loses in the end"],
  ["return 0;", '"100.0%","100.0%"]', "undecided forever"],
  ["return 1;", '"100.0%","100.0%"]', "undecided forever"],
] as const)("the adversary of beyond-flp plays against `%s`", async ([lastResort, chance, says]) => {
  const lesson = await lessonWith("beyond-flp");
  const { id, source } = lesson.cells.find((cell) => cell.id === "next-value")!;
  const edit = { id, source: source.replace("return toss();", lastResort) };
  const shown = JSON.stringify((await resultOf(lesson, edit, "holding-out")).outputs);
  expect(shown).toContain(chance);
  expect(shown).toContain(says);
});

test("the health check explains a rule that returns no verdict", async () => {
  const lesson = await lessonWith("system-models");
  const { id, source } = lesson.cells.find((cell) => cell.id === "monitor-rule")!;
  const { error } = await resultOf(lesson, { id, source: source.replace("return ", "") }, "false-alarm");
  expect(error?.message).toContain("isDead(1) returned undefined. It must return true or false.");
});

test("the generals explain a rule that returns no decision", async () => {
  const lesson = await lessonWith("two-generals");
  const { id, source } = lesson.cells[0]!;
  const { error } = await resultOf(lesson, { id, source: source.replace("return ", "") }, id);
  expect(error?.message).toContain('attacks("A", 2, 2) returned undefined. It must return true or false.');
});

test("only the exercise offers to repair the introduction's plan", async () => {
  const lesson = await lessonWith("introduction");
  const game = lesson.cells[0]!;
  const { outputs } = await resultOf(lesson, game, game.id);
  expect(game.isFolded).toBe(true);
  expect(outputs[0].shown.data.appearance.goal).toMatchObject({
    attack: false,
    repair: { exercise: "keep-the-photo" },
  });
});

const edits = [
  {
    slug: "method",
    id: "office-handlers",
    from: "[from,",
    to: "[owner,",
    figure: "office-handlers",
    says: "It returns the same state, null, and sends Yes to Bob.",
  },
  {
    slug: "outages",
    id: "github-model",
    from: '[{ ...db, primary: "West" }, tick]',
    to: "[db]",
    figure: "github-run",
    says: "West never takes over",
  },
  {
    slug: "outages",
    id: "roblox-remedies",
    from: "230",
    to: "200",
    figure: "roblox-moments",
    says: "200 ms with more cores",
  },
  {
    slug: "capstone",
    id: "ben",
    from: "afterMs: 100",
    to: "afterMs: 5000",
    figure: "broken",
    inputs: { colleague: "Ben" },
    says: "No seat is sold twice",
  },
  {
    slug: "test-your-own-system",
    id: "random-cuts",
    from: "% 280",
    to: "% 20",
    figure: "after-the-fix",
    says: "The wrong answers are gone.",
  },
  {
    slug: "test-your-own-system",
    id: "primary-and-replica",
    from: "afterMs: 50",
    to: "afterMs: 100",
    figure: "shrunk",
    says: 'operations to 2"',
  },
  {
    slug: "load-balancing",
    id: "choices",
    from: "[anyServer(loads),",
    to: "[anyServer(loads), anyServer(loads),",
    figure: "report-age",
    says: "ms with your rule",
  },
];

test.for(edits)(
  "$figure of $slug concludes from an edit of $id",
  { tags: "deep" },
  async ({ slug, id, from, to, figure, inputs, says }) => {
    const lesson = await lessonWith(slug, inputs);
    const { source } = lesson.cells.find((cell) => cell.id === id)!;
    expect(source).toContain(from);
    const { error, outputs } = await resultOf(lesson, { id, source: source.replace(from, to) }, figure);
    expect(error?.message).toBeUndefined();
    expect(JSON.stringify(outputs)).toContain(says);
  },
);

test.for([
  ["two-phases", "waits", true, "ok"],
  ["too-many", "group", "4 replicas, A and B lie", "illegal"],
  ["too-many", "group", "4 replicas, A lies", "ok"],
] as const)("%s of pbft needs no forgery if %s is %s", { tags: "deep" }, async ([id, name, value, kind]) => {
  const lesson = await lessonWith("pbft", { [name]: value });
  const { outputs } = await resultOf(
    lesson,
    lesson.cells.find((cell) => cell.id === id)!,
    id,
  );
  expect(outputs).toMatchObject([{ shown: { data: { verdict: { kind } } } }]);
  expect(JSON.stringify(outputs)).not.toContain("forge a signature");
});
