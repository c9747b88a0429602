import { effects, scripted, simulate, steady } from "@lightcone/simulation";
import { editsOf, menuAt, outcomeOf, resumed } from "../src/rules.ts";
import { expect, test } from "vitest";
import { play } from "./play.ts";
import { askOpponent } from "./ask.ts";

const { reply, send } = effects();
const meter = { spend() {} };
const between = ["C", "B"];

/** Ann's order travels from A over B to C, and its confirmation returns the same way. */
const relay = {
  name: "relay",
  init: () => [0],
  onTimer: {},
  onRequest: (state, { id }) => [state, send("B", { type: "Order", id })],
  onMessage: {
    Order: (_, order, { self }) =>
      self === "B" ? [1, send("C", order)] : [1, send("B", { ...order, type: "Done" })],
    Done: (_, done, { self }) => [2, self === "B" ? send("A", done) : reply(done.id, null)],
  },
};
const run = simulate(relay, {
  nodes: 3,
  model: steady({ latencyMs: 10, loss: 0 }),
  workload: scripted([{ client: "Ann", atMs: 5, at: "A", operation: { f: "order" } }]),
}).drawn({ narrate: ({ sent }) => sent.length > 0 && "A message leaves." });

const gameWith = (goal, moves = undefined) =>
  run.drawn({ moves, goal: { text: "Stop it.", moves: 1, horizonMs: 500, atEnd: () => false, ...goal } });
const linksOf = ({ turns }) => turns.flatMap(({ edits }) => edits.map(({ edit }) => edit.from + edit.to));
const stopsBeforeB = ({ states }) => states.B === 0;
const stopsAfterC = ({ states }) => states.B === 1 && states.C === 1;
const review = (game) =>
  askOpponent([game], { kind: "review", checksDuty: false, share: 1, listsEndings: false }, meter)[0];

test("menus lose and delay in both directions of the link, and say why other messages are safe", () => {
  const { position, story } = play(gameWith({ faults: { lose: true, delay: true, between } }));
  const { envelopes, nodes } = position.execution;
  const reasons = envelopes.map(({ from, to }, envelope) => [
    `${nodes[from]} to ${nodes[to]}`,
    menuAt(position, story.steps[0], { kind: "message", envelope }).map(({ reason }) => reason),
  ]);
  const refused = Array(2).fill("In this game, only messages between C and B can fail.");
  expect(Object.fromEntries(reasons)).toEqual({
    "Ann to A": refused,
    "A to B": refused,
    "B to C": [null, null],
    "C to B": [null, null],
    "B to A": refused,
    "A to Ann": refused,
  });
});

test("a solution without nodes means the message on the link", () => {
  const game = gameWith({ faults: { lose: true, between } });
  expect(linksOf(play(game, "Lose Order @sent Order from A to B").position)).toEqual(["BC"]);
});

test("the search wins only on the link", () => {
  const faults = { lose: true, between };
  expect(review(gameWith({ faults: { lose: true }, atEnd: stopsBeforeB })).win).not.toBeNull();
  expect(review(gameWith({ faults, atEnd: stopsBeforeB })).win).toBeNull();
  expect(review(gameWith({ faults, atEnd: stopsAfterC })).win).toEqual(["Lose “Done” from C to B"]);
});

test.each([
  [{ lose: "*" }, "AnnA"],
  [{ lose: "*", between }, "BC"],
  [{ lose: "Done", between: ["A", "B"] }, "BA"],
  [{ delay: "*", forMs: 100, between }, "BC"],
])("the button %j strikes the next message that fits", (move, link) => {
  expect(linksOf(play(gameWith({}, { strike: move }), "strike").position)).toEqual([link]);
});

test("the opponent of a second round strikes only on the link", () => {
  const attack = (atEnd, move) => {
    const game = gameWith({ atEnd, repair: { text: "Repair it.", moves: { move }, attacks: [["move"]] } });
    return askOpponent(
      [game],
      { kind: "attack", run: 0, searches: 1, checksDuty: true, prefersSolution: false },
      meter,
    ).kind;
  };
  expect(attack(stopsBeforeB, { lose: "*" })).toBe("won");
  expect(attack(stopsBeforeB, { lose: "*", between })).toBe("survived");
  expect(attack(stopsAfterC, { lose: "*", between })).toBe("won");
});

test("a saved loss wins only if it is on the link", () => {
  const atEnd = ({ states }) => states.A === 0;
  const { original } = play(gameWith({ faults: { lose: true, between }, atEnd })).position;
  const outcome = (move) => {
    const { turns, execution } = play(gameWith({ atEnd }), move).position;
    return outcomeOf(resumed(original, { edits: editsOf(turns), without: [] }, { execution }));
  };
  expect(outcome("Lose Order from B to C")).toBe("won");
  expect(outcome("Lose Order from A to B")).not.toBe("won");
});

test.each([
  ["B", /between.*two nodes, such as/],
  [["B"], /between.*two nodes, such as/],
  [["B", "B"], /between.*two different nodes/],
  [["B", "D"], /between names the unknown node “D”. Choose from A, B, C and Ann./],
])("between: %j is a mistake in faults, in a button and in a move of the opponent", (ends, message) => {
  const moves = { strike: { lose: "*", between: ends } };
  const repair = { text: "Repair it.", moves, attacks: [["strike"]] };
  expect(() => review(gameWith({ faults: { lose: true, between: ends } }))).toThrow(message);
  expect(() => review(gameWith({}, moves))).toThrow(message);
  expect(() => review(gameWith({ repair }))).toThrow(message);
});

test("between needs a fault that it can limit", () => {
  expect(() => gameWith({ faults: { cut: true, between } })).toThrow(/limits only lose and delay/);
});
