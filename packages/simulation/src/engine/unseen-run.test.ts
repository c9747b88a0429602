import { expect, test } from "vitest";
import { crashRecovery, defineProtocol, effects, simulate, steady } from "../index.ts";
import { drawsOf } from "../parts.ts";
import { UnseenRun } from "./unseen-run.ts";

const { send, setTimer } = effects();

/** A sends a number every 30 ms, and B notes each one and returns it. */
const echo = defineProtocol({
  name: "echo",
  init: ({ self }) => [{ next: 0, seen: [] }, ...(self === "A" ? [setTimer("tick", { afterMs: 30 })] : [])],
  onTimer: {
    tick: (state) => [
      { ...state, next: state.next + 1 },
      send("B", { type: "Ping", number: state.next }),
      setTimer("tick", { afterMs: 30 }),
    ],
  },
  onMessage: {
    Ping: (state, { number }) => [
      { ...state, seen: [...state.seen, number] },
      send("A", { type: "Pong", number }),
    ],
    Pong: (state, { number }) => [{ ...state, seen: [...state.seen, number] }],
  },
});

const model = steady({ latencyMs: 10, loss: 0, failures: crashRecovery({ f: 2 }) });
const options = { nodes: 2, model, until: { timeMs: 2_000 } };

function strikeByChance(seed) {
  const draws = drawsOf(seed, "test", 0);
  const faults = [];
  const timers = new Set();
  function onSend({ from, to, nth, atMs }) {
    const chosen = [
      [{ kind: "drop", from, to, nth }],
      [{ kind: "delay", from, to, nth, forMs: 11 + draws.below(200) }],
      [{ kind: "pause", node: to, on: { atMs: atMs + 0.001 }, forMs: 1 + draws.below(9) }],
    ][draws.below(10)];
    faults.push(...(chosen ?? []));
    return chosen ?? [];
  }
  return { faults, timers, onSend, onTimer: (ms) => timers.add(ms) };
}

test.each(Array.from({ length: 20 }, (_, seed) => seed))(
  "seed %i: simulate repeats an unseen run from its faults",
  (seed) => {
    const interceptor = strikeByChance(seed);
    const unseen = new UnseenRun(echo, options, interceptor);
    while (unseen.advance(7, 2_000));
    const traced = simulate(echo, { ...options, faults: interceptor.faults });
    const { nodes } = traced.worldAt(traced.metrics.events - 1);
    expect(unseen.readStates()).toEqual({ A: nodes[0].state, B: nodes[1].state });
    expect(unseen.events).toBe(traced.metrics.events);
    expect(new Set(interceptor.faults.map(({ kind }) => kind)).size).toBe(3);
    expect([...interceptor.timers]).toEqual([30]);
  },
);
