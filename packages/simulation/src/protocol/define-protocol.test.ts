import { expect, it } from "vitest";
import { defineProtocol, effects, simulate, synchronous, systemModel } from "../index.ts";

type Note = { type: "Note" };
const { send, setTimer } = effects<Note, "tick">();
const options = { nodes: 2, model: systemModel({ timing: synchronous({ deltaMs: 50 }) }) };
const quiet = defineProtocol({ name: "quiet", init: () => [0] });

it("a protocol that leaves out onMessage and onTimer gets both", () => {
  expect([quiet.onMessage, quiet.onTimer]).toEqual([{}, {}]);
});

it("a complete protocol is returned as it is", () => {
  expect(defineProtocol(quiet)).toBe(quiet);
});

it.each([
  [setTimer("tick", { afterMs: 1 }), /set the timer "tick", but onTimer has no handler for it/],
  [send("B", { type: "Note" }), /Note.*onMessage|onMessage.*Note/],
])("the error for %j names the handler that was left out", (effect, message) => {
  const protocol = defineProtocol<number, Note, "tick">({ name: "deaf", init: () => [0, effect] });
  expect(() => simulate(protocol, options)).toThrow(message);
});

it.each([
  [null, "A protocol is an object with handlers, not null"],
  [{ name: "odd", init: () => [0], onTimer: null }, 'needs "onTimer": an object'],
  [{ name: "odd", init: () => [0], onTimers: {} }, 'did you mean "onTimer"?'],
])("%j is not a protocol", (protocol, message) => {
  expect(() => defineProtocol(protocol as never)).toThrow(message);
});
