import { expect, it } from "vitest";
import { defineProtocol, effects, simulate, synchronous, systemModel } from "../index.ts";

type Ball = { readonly type: "Ball"; readonly hops: number };
const { send, setTimer } = effects<Ball, "rest">();
const model = systemModel({ timing: synchronous({ deltaMs: 5 }) });

/** Two nodes return one ball. After 150 hops, when a run without a trace no longer checks every step, `last` is the result. */
const rally = (last: unknown) =>
  defineProtocol<number, Ball, "rest">({
    name: "rally",
    init: ({ self }) => (self === "A" ? [0, send("B", { type: "Ball", hops: 1 })] : [0]),
    onMessage: {
      Ball: (_, { hops }, { from }) =>
        hops === 150 ? (last as never) : [hops, send(from, { type: "Ball", hops: hops + 1 })],
    },
    onTimer: { rest: () => [-1] },
    always: {
      "nobody rests": (nodes) => nodes.every(({ state }) => state >= 0),
      "the rally is short": (nodes) => nodes.every(({ state }) => state < 120),
    },
  });

const outcomeOf = (last: unknown, trace: boolean) => {
  const { metrics, violations } = simulate(rally(last), { nodes: 2, model, trace });
  return { metrics, violations };
};

it.each([
  ["no effect", [0]],
  ["a timer", [0, setTimer("rest", { afterMs: 1 })]],
  ["a message to itself", [0, send("A", { type: "Ball", hops: 151 })]],
  ["a message and a timer", [0, send("B", { type: "Ball", hops: 151 }), setTimer("rest", { afterMs: 1 })]],
])("an unchecked step with %s does the same as a checked one", (_, last) => {
  expect(outcomeOf(last, false)).toEqual(outcomeOf(last, true));
});

it.each([
  [undefined, "returned undefined: a handler returns [state, ...effects]."],
  [[], "returned an empty array"],
  [{ length: 2, 0: 0, 1: send("B", { type: "Ball", hops: 151 }) }, "returned object"],
  [[0, null], "returned null among its effects"],
  [
    [0, send("Z", { type: "Ball", hops: 151 })],
    'Ball sent a message to "Z", which is not a node of this run',
  ],
])("an unchecked step that returns %j is a mistake", (last, message) => {
  expect(() => outcomeOf(last, false)).toThrow(message);
});
