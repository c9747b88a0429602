import { describe, expect, it } from "vitest";
import {
  crash,
  crashRecovery,
  defineProtocol,
  drop,
  durable,
  effects,
  isolate,
  links,
  pause,
  restart,
  Run,
  simulate,
  storyOf,
  synchronous,
  systemModel,
} from "../index.ts";
import { continued } from "./continuation.ts";

type Beat = { readonly type: "Beat" };
const { broadcast, setTimer, choose, sync } = effects<Beat, "beat">();
const beat = setTimer("beat", { betweenMs: [10, 20] });

/** It draws delays, losses, copies, timers, choices, the times of steps and the times of writes. */
const beats = defineProtocol<{ heard: number; coin: number }, Beat, "beat">({
  name: "beats",
  init: () => [{ heard: 0, coin: 0 }, beat],
  durable: (state) => state,
  onRestart: (state) => [state as { heard: number; coin: number }, beat],
  onTimer: {
    beat: (state, { peers }) => [
      state,
      beat,
      choose("coin", [0, 1]),
      sync(),
      ...broadcast(peers, { type: "Beat" }),
    ],
  },
  onChoice: { coin: (state, coin: number) => [{ ...state, coin }] },
  onMessage: { Beat: (state) => [{ ...state, heard: state.heard + 1 }] },
});
const options = {
  nodes: 3,
  model: systemModel({
    timing: synchronous({ deltaMs: 5, phiMs: 1 }),
    failures: crashRecovery({ f: 1 }),
    links: links({ loss: 0.2, duplication: 0.2 }),
    storage: durable({ write: { betweenMs: [1, 2] } }),
  }),
  faults: [
    drop("A", "B", { nth: 2 }),
    crash("C", { afterEvents: 20 }),
    restart("C", { atMs: 70 }),
    isolate("A", { afterEvents: 40, forMs: 10 }),
    pause("B", { atMs: 90, forMs: 1 }),
  ],
  until: { timeMs: 150 },
};
const run = simulate(beats, options) as Run;
const after = (events: number, seed: number, hasLaterFaults = true) =>
  new Run(run.protocol, continued(run, { events, seed, hasLaterFaults }));
const times = ({ trace }: Run, count: number) =>
  Array.from({ length: count }, (_, i) => [
    trace.events.at.at(i),
    trace.events.node.at(i),
    trace.events.state[i],
  ]);

describe("a run that continues with another seed", () => {
  it("is the run of that seed if it keeps no event", () => {
    expect(after(0, 7).fingerprint).toBe(simulate(beats, { ...options, seed: 7 }).fingerprint);
  });

  it("does not change with its own seed", () => {
    for (const events of [0, 1, 15, 45]) expect(after(events, 1).fingerprint).toBe(run.fingerprint);
    expect(run.options.seed).toBe(1);
  });

  it.each([true, false])("keeps its first events; with later faults: %s", (hasLaterFaults) => {
    for (let events = 1; events < 60; events++) {
      const other = after(events, 7, hasLaterFaults);
      expect(times(other, events)).toEqual(times(run, events));
      expect(other.fingerprint).not.toBe(run.fingerprint);
    }
  });

  it("draws the later delays and losses of a link that it has already used from the new seed", () => {
    const delays = ({ trace: { envelopes } }: Run) =>
      Array.from({ length: envelopes.length }, (_, i) => i)
        .filter((i) => envelopes.from.at(i) === 1 && envelopes.to.at(i) === 2 && envelopes.copy.at(i) === 0)
        .map((i) => envelopes.arrivesAt.at(i) - envelopes.sentAt.at(i))
        .slice(4, 8);
    expect(delays(after(19, 7))).toEqual(delays(after(0, 7)));
    expect(delays(after(19, 7))).not.toEqual(delays(run));
  });

  it("can leave out the faults that have not struck yet", () => {
    expect(storyOf(after(20, 7, false))).not.toMatch(/crash/);
    expect(storyOf(after(21, 7, false))).toMatch(/crash/);
  });
});
