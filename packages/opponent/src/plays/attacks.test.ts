import { effects, simulate, steady } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { attackChecks } from "./attack-checks.ts";
import { Attacks } from "./attacks.ts";
import { Player } from "./player.ts";
import { readRoundRules } from "./round-rules.ts";

const { send, setTimer } = effects();
const meter = { spend() {} };

/** A sends each of its copies under another type, so that no two look alike. One of them must reach B. */
function sendCopies(copies, moves) {
  const types = Array.from({ length: copies }, (_, copy) => `Copy${copy}`);
  const protocol = {
    name: "copies",
    init: ({ self }) => [
      { sent: 0, has: false },
      ...(self === "A" ? [setTimer("next", { afterMs: 20 })] : []),
    ],
    onMessage: Object.fromEntries(types.map((type) => [type, (state) => [{ ...state, has: true }]])),
    onTimer: {
      next: (state) => [
        { ...state, sent: state.sent + 1 },
        send("B", { type: types[state.sent] }),
        ...(state.sent + 1 < copies ? [setTimer("next", { afterMs: 20 })] : []),
      ],
    },
  };
  return simulate(protocol, { nodes: 2, model: steady({ latencyMs: 10, loss: 0 }) }).drawn({
    goal: { text: "", moves, faults: { lose: true } },
    checks: { "B gets a copy": ({ B }) => B.has },
  });
}

const openAttacks = (run) => new Attacks(new Player(run, readRoundRules(run), meter));

const listRefutations = (attacks, plays) =>
  [...plays].flatMap((play) => (play && attacks.player.judge(play)) ?? []);

test("plays with fewer faults come first, and each comes once", () => {
  const attacks = openAttacks(sendCopies(4, 3));
  const lengths = [...attacks.enumerate()].map(({ turns }) => turns.length);
  expect(lengths).toEqual([...Array(4).fill(1), ...Array(6).fill(2), ...Array(4).fill(3)]);
  expect(attacks.report(0)).toMatchObject({ isFinished: true, tried: { everything: { plays: 14 } } });
});

test("a search that cannot finish says how deep it is complete, and samples longer plays", () => {
  const { survival, counterexamples } = attackChecks(sendCopies(14, 13), meter);
  expect(counterexamples).toEqual([undefined]);
  expect(survival).toMatchObject({ isFinished: false, seeded: { moves: 3 } });
  expect(survival.seeded.plays).toBeGreaterThan(20);
});

test("a sample finds an attack of four moves, and the same one each time", () => {
  const sample = () => {
    const attacks = openAttacks(sendCopies(4, 4));
    return listRefutations(attacks, attacks.sample(1_500));
  };
  expect(sample().map(({ turns }) => turns.length)).toEqual([4]);
  expect(sample()).toEqual(sample());
});

test("a sample stays within the goal's moves, and counts each play once", () => {
  const attacks = openAttacks(sendCopies(4, 3));
  expect(listRefutations(attacks, attacks.sample(1_500))).toEqual([]);
  expect(attacks.plays).toBe(4 + 6 + 4);
});

test("a listed attack that the budget has not reached is not called impossible", () => {
  const repair = {
    text: "",
    moves: { "Lose the first": { lose: "Copy0" }, "Lose the second": { lose: "Copy1" } },
    attacks: [["Lose the first"], ["Lose the second"]],
  };
  const attacks = openAttacks(sendCopies(2, 1).drawn({ goal: { text: "", moves: 1, repair } }));
  attacks.enumerate().next();
  expect(attacks.report(0, true)).toMatchObject({ isFinished: false, tried: { everything: { plays: 1 } } });
  expect(attacks.report(0, true).impossibleMove).toBeUndefined();
});
