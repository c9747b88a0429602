import { game } from "@lightcone/diagrams/test/scenes";
import { expect, test } from "vitest";
import { askOpponent } from "../test/ask.ts";

const solution = ["read", "cut", "write", "read"];
const run = game.drawn({ goal: { ...game.protocol.picture.goal, moves: 4, faults: {}, solution } });
const question = { kind: "attack", run: 0, searches: 1, checksDuty: true, prefersSolution: false };

test("a solution is the author's, and an attack is the shortest play and reports its progress", () => {
  const reported = [];
  const scriptFor = (asked) => {
    const data = askOpponent([run], asked, { spend: (_events, _status, plays) => reported.push(plays) });
    return data.script;
  };
  expect(scriptFor({ ...question, prefersSolution: true })).toEqual(solution);
  expect(scriptFor(question)).toEqual(["cut", "write", "read"]);
  expect(reported).toContain(5);
});

test("a question about a missing run has no answer", () => {
  expect(askOpponent([run], { ...question, run: 1 }, { spend() {} })).toBeNull();
});
