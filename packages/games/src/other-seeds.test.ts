import { readAnswer } from "@lightcone/contract/read";
import { effects, replay, simulate, steady } from "@lightcone/simulation";
import { outcomeOf } from "./rules.ts";
import { expect, test } from "vitest";
import { answerAttack } from "./answer.ts";
import { createGame } from "./game.ts";
import { explainInconclusive } from "./inconclusive.ts";
import { searchGame } from "./search-game.ts";

const { choose, send, setTimer } = effects();
const news = send("B", { type: "News" });

/** A tells B twice. It decides in `again` what to do the second time, by a number below 20 that only B's silence makes it draw. */
function game(again, goal = {}, { draws = true, loss = 0 } = {}) {
  const protocol = {
    name: "news",
    init: ({ self }) => (self === "A" ? [false, news, setTimer("wait", { afterMs: 30 })] : [false]),
    onMessage: { News: () => [true, send("A", { type: "Ack" })], Ack: () => [true] },
    onTimer: {
      wait: (isDone) => (isDone ? [true] : [false, draws ? choose("luck", [...Array(20).keys()]) : news]),
    },
    onChoice: { luck: (state, value) => [state, ...again(value)] },
  };
  return simulate(protocol, { nodes: 2, model: steady({ latencyMs: 10, loss }) }).drawn({
    moves: { Lose: { lose: "News" } },
    goal: {
      text: "Keep the news from B.",
      moves: 1,
      faults: {},
      horizonMs: 200,
      atEnd: ({ states }) => !states.B,
      repair: { text: "Repair it." },
      ...goal,
    },
  });
}

const always = () => [news];
const mostly = (value) => (value === 0 ? [] : [news]);
const round = (more = {}) => ({ repair: { text: "Repair it.", attacks: [["Lose"]], ...more } });

async function search(run, isAttack = true) {
  const questions = [];
  const finding = await searchGame({
    async ask(question) {
      questions.push(question);
      return readAnswer(answerAttack([run], question, { spend() {} }));
    },
    runs: [0],
    sample: { settings: [{}], isComplete: true },
    usual: {},
    current: {},
    isAttack,
    prefersSolution: false,
    onStatus() {},
  });
  return { finding, questions };
}

test.each([
  ["the ordinary search", {}],
  ["a round with attacks", round()],
])("in %s, another seed refutes code that was only lucky", async (_, goal) => {
  const run = game(mostly, goal);
  const { finding } = await search(run);
  expect(finding).toMatchObject({ kind: "won", choiceSeed: expect.any(Number) });
  const outcomeIn = (one) => outcomeOf(createGame(one).after(finding.turns));
  expect(outcomeIn(replay(run, { choiceSeed: finding.choiceSeed }))).toBe("won");
  expect(outcomeIn(run)).not.toBe("won");
});

test("another seed can make the code fail a duty, or throw", async () => {
  const duty = { text: "Try again.", play: ["Lose"], atEnd: ({ states }) => states.B };
  const dutyFailure = await search(game(mostly, { atEnd: () => false, duty, ...round({ proof: "why" }) }));
  expect(dutyFailure.finding).toMatchObject({
    kind: "idle",
    duty: "Try again.",
    choiceSeed: expect.any(Number),
  });
  const { finding } = await search(game((value) => (value === 0 ? JSON.parse("?") : [news])));
  expect(finding).toMatchObject({ kind: "threw", thrown: expect.stringContaining("JSON") });
});

test("right code keeps the searches and the verdict of its own seed", async () => {
  const run = game(always, round());
  const { finding } = await search(run);
  const withoutDraws = await search(game(always, round(), { draws: false }));
  expect(finding.otherSeeds).toBe(105);
  expect(finding.searches).toMatchObject(withoutDraws.finding.searches);
  expect(explainInconclusive(finding, run.protocol.picture.goal)).toContain("proves nothing");
});

test("a play that cannot be judged refutes nothing", async () => {
  const odd = (value) => (value === 0 ? [send("B", { type: "News", isOdd: true })] : [news]);
  const when = ({ received }) => (received?.isOdd ? JSON.parse("?") : false);
  const { finding } = await search(game(odd, { when }));
  expect(finding.kind).toBe("survived");
  expect(finding.otherSeeds).toBeLessThan(105);
});

test("the network keeps its seed, so its random losses are not held against the code", async () => {
  const run = game(always, {}, { loss: 0.05 });
  const isLost = (seed) => replay(run, { seed }).metrics.lost > 0;
  expect([...Array(100).keys()].some(isLost)).toBe(true);
  expect((await search(run)).finding).toMatchObject({ kind: "survived", otherSeeds: 105 });
});

test("code that draws nothing, and a hint, cost one question", async () => {
  expect((await search(game(always, {}, { draws: false }))).questions).toHaveLength(1);
  const hint = await search(game(mostly), false);
  expect([hint.finding.kind, hint.questions.length]).toEqual(["survived", 1]);
});
