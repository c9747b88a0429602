import { gameMessages, translator } from "@lightcone/base";
import { readAnswer } from "@lightcone/contract/read";
import { explainInconclusive, searchGame } from "@lightcone/games/client";
import { translationFor } from "@lightcone/mdx/catalog";
import { applySolution, listSettings } from "@lightcone/cells/input-values";
import { expect, test } from "vitest";
import { describeProgress } from "./search-progress.ts";
import { verdictOn } from "./verdict.ts";

const delay = { name: "ms", label: "Delay", kind: "slider", value: 1, min: 1, max: 3, step: 1, unit: "ms" };
const goal = { text: "Break it.", hasChecks: true, solution: [{ set: { ms: 3 } }] };
const covered = (plays, moves) => ({ buttons: { plays, moves }, everything: { plays, moves } });
const survived = {
  kind: "survived",
  tried: covered(4, 2),
  moves: 2,
  isFinished: true,
  hasTriedSolution: false,
  horizonMs: 200,
};
const turn = {
  name: "Cut",
  now: { micros: 0, event: 0 },
  edits: [{ at: 0, words: "", edit: { kind: "partition" } }],
  until: 9,
};
const won = (moves) => ({ kind: "won", turns: Array(moves).fill(turn), script: Array(moves).fill("Cut") });

async function search(answer, { inputs = [], runs = [0], current = {} } = {}) {
  const asked = [];
  const ask = async (question, options) => {
    asked.push({ ...question, ...options.inputs });
    return readAnswer({
      type: question.triesOtherSeeds ? "otherSeeds" : "attack",
      data: answer(asked.at(-1)),
    });
  };
  const finding = await searchGame({
    ask,
    runs,
    sample: listSettings(inputs, goal.solution),
    usual: applySolution(inputs),
    current,
    isAttack: true,
    onStatus() {},
  });
  return {
    asked,
    finding,
    ...verdictOn(finding, "attack", { goal, inputs, t: translator(gameMessages), stagings: [] }),
  };
}

test("the settings share the effort, the solution's comes first, and only the lesson's has the duty", async () => {
  const { asked, headline, details } = await search(() => survived, { inputs: [delay] });
  expect(asked).toMatchObject([3, 1, 2].map((ms) => ({ ms, searches: 3, checksDuty: ms === 1 })));
  expect(headline).toBe("The opponent found no attack.");
  expect(details).toMatch(/all 3 settings of “Delay”.*12 plays \(all of up to two moves\).*finished/);
});

test("a sample of settings includes the reader's own", async () => {
  const game = { inputs: [{ ...delay, max: 1_000 }], current: { ms: 2 } };
  expect((await search(({ ms }) => (ms === 2 ? won(0) : survived), game)).finding.kind).toBe("won");
});

test("of runs side by side, the one with the shortest attack is shown", async () =>
  expect(await search(({ run }) => won(3 - run), { runs: [0, 1] })).toMatchObject({
    finding: { run: 1 },
    headline: "Your code lost in two moves.",
  }));

test("a neglected duty counts unless another setting has an attack", async () => {
  const idle = { ...won(0), kind: "idle", duty: "Answer." };
  const withLast = (last) => search(({ ms }) => [idle, last, survived][ms - 1], { inputs: [delay] });
  expect((await withLast(survived)).text).toBe("Answer.");
  expect((await withLast(won(0))).headline).toBe("Your code lost with “Delay” at 2 ms.");
});

test.each([
  [{ tried: covered(0, 2) }, goal, "No move was possible"],
  [{ isFinished: false }, {}, "A longer search"],
  [{}, { repair: { proof: "why" } }, "the theorem still holds"],
  [{}, { repair: { proof: "why" } }, "may need more than two moves, or longer delays"],
  [{}, goal, "proves nothing"],
])("surviving with %j and the goal %j is not a repair", async (fields, rules, why) =>
  expect(explainInconclusive((await search(() => ({ ...survived, ...fields }))).finding, rules)).toContain(
    why,
  ),
);

test("an unfinished search says so", async () =>
  expect((await search(() => ({ ...survived, isFinished: false }))).details).toContain(
    "stopped at its limit",
  ));

test.each([null, { kind: "toString" }, { ...won(1), turns: [{}] }, { ...survived, tried: 1 }])(
  "the answer %j is a failure",
  async (data) => expect((await search(() => data)).headline).toBe("The search failed."),
);

test("a translated verdict has no English for the value of a toggle", () => {
  const inputs = [{ name: "cache", label: "Caché", kind: "toggle", value: false }];
  const t = translator(gameMessages, translationFor("es"));
  const { headline } = verdictOn({ ...won(0), setting: { cache: true } }, "attack", { goal, inputs, t });
  expect(headline).toBe("Tu código perdió con la opción «Caché» activada.");
});

test("the progress of a search has the language of the lesson", async () => {
  const t = translator(gameMessages, translationFor("de"));
  const shown = [];
  async function ask(_, { onPlays }) {
    onPlays(1_200);
    return { type: "attack", data: survived };
  }
  await searchGame({
    ask,
    runs: [0, 1],
    sample: listSettings([], []),
    usual: {},
    current: {},
    isAttack: true,
    onStatus: (progress) => shown.push(describeProgress(progress, t)),
  });
  expect(shown.slice(0, 3)).toEqual([
    "Ablauf 1 von 2",
    "Ablauf 1 von 2, 1.200 Partien ausprobiert",
    "Ablauf 2 von 2",
  ]);
});
