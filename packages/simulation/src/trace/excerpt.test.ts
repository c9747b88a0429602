import { expect, test } from "vitest";
import * as sim from "../index.ts";
import { packExecution } from "./packed/packed-execution.ts";
import { failurePictureOf } from "./picture-of.ts";

const { broadcast, setTimer } = sim.effects();
const counting = sim.defineProtocol({
  name: "counting",
  init: () => [{ count: 0 }, setTimer("tick", { afterMs: 7 })],
  onTimer: {
    tick: (state, { peers }) => [
      state,
      ...broadcast(peers, { type: "Add", after: state.count }),
      setTimer("tick", { afterMs: 7 }),
    ],
  },
  onMessage: { Add: ({ count }) => [{ count: count + 1 }] },
  always: { "counts stay small": (nodes) => nodes.every(({ state }) => state.count < 900) },
});
const run = sim.simulate(counting, {
  nodes: 3,
  model: sim.systemModel({
    timing: sim.asynchronous(),
    links: sim.lossy({ probability: 0.1 }),
    failures: sim.crashRecovery({ f: 1 }),
  }),
  faults: [
    sim.crash("B", { atMs: 100 }),
    sim.restart("B", { atMs: 200 }),
    sim.pause("C", { atMs: 250, forMs: 60 }),
  ],
  until: { timeMs: 5_000 },
});
const whole = sim.executionOf(run, { limit: Infinity });

function told({ events, states, envelopes, messages }: sim.Execution, event: number) {
  const { kind, at, node, before, after, envelope, timer } = events[event];
  const { from, nth, sentAt, sentBy, message } = envelopes[envelope] ?? {};
  return [
    kind,
    at,
    node,
    timer,
    states[before],
    states[after],
    from,
    nth,
    sentAt,
    events[sentBy]?.node,
    messages[message],
  ];
}

test("every excerpt has the events of the whole run, and survives packing", () => {
  for (let from = 1; from < 400; from += 7) {
    const excerpt = sim.executionOf(run, { from, size: 300 });
    expect(excerpt.skipped + excerpt.carried).toBe(from);
    expect(sim.readExecution(packExecution(excerpt))).toEqual(excerpt);
    for (let event = excerpt.carried; event < excerpt.events.length; event++)
      expect(told(excerpt, event)).toEqual(told(whole, event + excerpt.skipped));
  }
});

test.each([{}, { limit: 1 }, { size: 1 }, { size: 500 }])(
  "a picture includes a late violation: %o",
  (limits) => {
    const { violations, skipped } = failurePictureOf(run, undefined, limits);
    expect(run.violations[0].event).toBeGreaterThan(2_000);
    expect(violations[0].event + skipped).toBe(run.violations[0].event);
  },
);

test("an excerpt cannot begin outside its run", () => {
  expect(() => sim.executionOf(run, { from: 1e6 })).toThrow(/from/);
});
