import { asynchronous, simulate, systemModel } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { askOpponent } from "./ask-opponent.ts";

const idle = { name: "idle", init: () => [0], onMessage: {}, onTimer: {} };
const game = simulate(idle, { nodes: 2, model: systemModel({ timing: asynchronous() }) }).drawn({
  moves: { cut: { cut: ["A", "B"] }, freeze: { pause: "B", forMs: 50 } },
});

test("in runs side by side, the opponent keeps only the buttons that a menu offers", () => {
  const opponent = { answerAttack: (runs) => Object.keys(runs[0].protocol.picture.moves) };
  const buttonsIn = (shown) => askOpponent(shown, { kind: "attack" }, { spend() {} }, opponent).data;
  expect(buttonsIn(game)).toEqual(["cut", "freeze"]);
  expect(buttonsIn({ runs: { a: game, b: game } })).toEqual(["freeze"]);
});
