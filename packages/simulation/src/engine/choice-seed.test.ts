import { expect, test } from "vitest";
import { asynchronous, closedLoop, effects, replay, simulate, systemModel } from "../index.ts";

const { choose, reply, send, setTimer } = effects();
const model = systemModel({ timing: asynchronous() });

/** A greets B over a network with random delays, and has one more effect. */
const greeting = (effect) => ({
  name: "greeting",
  init: ({ self }) => (self === "A" ? [0, send("B", { type: "Hello" }), effect] : [0]),
  onMessage: { Hello: () => [1] },
  onTimer: { wait: () => [1] },
  onChoice: { pick: (_, value) => [value] },
  onRequest: (state, { id }) => [state, reply(id, null)],
});

const arrivalIn = ({ trace }) => trace.envelopes.arrivesAt.at(0);

test.each([
  choose("pick", [...Array(1_000).keys()]),
  setTimer("wait", { betweenMs: [1, 500] }),
  setTimer("wait", { exponentialMs: 50 }),
])("D5 another choiceSeed changes a node's draw, but not the network (%#)", (effect) => {
  const run = simulate(greeting(effect), { nodes: 2, model, seed: 7 });
  const other = replay(run, { choiceSeed: 8 });
  expect(run.trace.draws.plain).toBeGreaterThan(0);
  expect(other.fingerprint).not.toBe(run.fingerprint);
  expect(arrivalIn(other)).toBe(arrivalIn(run));
  expect(replay(other).fingerprint).toBe(other.fingerprint);
  expect(replay(run, { choiceSeed: 7 }).fingerprint).toBe(run.fingerprint);
});

test("D5 the draws of the network and of clients are not those of the code", () => {
  const mix = [{ operation: { f: "read" } }, { operation: { f: "write" } }];
  const workload = closedLoop({ clients: 2, operations: 5, mix, think: { betweenMs: [1, 50] } });
  const run = simulate(greeting(setTimer("wait", { afterMs: 5 })), { nodes: 2, model, workload });
  expect(replay(run, { seed: 2 }).history).not.toEqual(run.history);
  expect(run.trace.draws).toEqual({ plain: 0, loadable: 0 });
  expect(replay(run, { choiceSeed: 2 }).fingerprint).toBe(run.fingerprint);
});

test("a choiceSeed is an integer, unless it loads the dice", () =>
  expect(() => simulate(greeting(), { nodes: 2, model, choiceSeed: 0.25 })).toThrow(
    "simulate({ choiceSeed }) is 0.25: a seed is an integer.",
  ));
