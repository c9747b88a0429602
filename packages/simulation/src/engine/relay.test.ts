import { deep } from "@lightcone/config/covered";
import fc from "fast-check";
import { expect, it } from "vitest";
import {
  asynchronous,
  crash,
  crashRecovery,
  defineProtocol,
  effects,
  heal,
  omission,
  omit,
  partition,
  pause,
  perfectClocks,
  restart,
  simulate,
  systemModel,
} from "../index.ts";

type Ball = { readonly type: "Ball"; readonly hops: number };
const { send, setTimer } = effects<Ball, "rest">();

/** Most steps return the ball, some pass it on, and one in `rarity` does something else. A monitor sees every event. */
const juggling = (rarity: number, see: (text: string) => void) =>
  defineProtocol<number, Ball, "rest">({
    name: "juggling",
    init: ({ peers }) => [0, ...peers.map((to) => send(to, { type: "Ball", hops: 0 }))],
    onMessage: {
      Ball: (before, { hops }, { from, cluster, clock }) => {
        const state = (31 * before + hops + Math.round(1_000 * clock)) % 1_000_003;
        const pass = send(state % 5 > 0 ? from : cluster[hops % 3]!, { type: "Ball", hops: hops + 1 });
        if (state % rarity > 0) return [state, pass];
        const rest = setTimer("rest", { afterMs: 1 }, `${state}`);
        return hops % 3 === 0 ? [state, rest] : hops % 3 === 1 ? [state, pass, rest] : [state];
      },
    },
    onTimer: { rest: (state, { peers }) => [state, send(peers[0]!, { type: "Ball", hops: state })] },
    monitors: {
      sees: {
        init: 0,
        step: (memory, { kind, node }, nodes) => (
          see(`${kind} ${node} ${nodes.map((n) => n.state)}`),
          memory
        ),
        holds: () => true,
      },
    },
    always: {
      "is not a multiple of 997": (nodes) => nodes.every(({ state }) => state === 0 || state % 997 > 0),
    },
  });

/** A run with a fault that waits for a number of events takes every step the ordinary way. */
const neverStrikes = heal({ afterEvents: 1e9 });

const troubles = (atMs: number, forMs: number) => ({
  none: { faults: [] },
  pause: { faults: [pause("B", { atMs, forMs })] },
  crash: {
    failures: crashRecovery({ f: 1 }),
    faults: [crash("B", { atMs }), restart("B", { atMs: atMs + forMs })],
  },
  omission: { failures: omission({ f: 1 }), faults: [omit("B", { atMs, forMs, probability: 0.2 })] },
  partition: { faults: [partition({ isolate: "A" }, { atMs }), heal({ atMs: atMs + forMs })] },
});

it.each(Object.keys(troubles(1, 1)))(
  "relayed steps have the results of ordinary ones, with the trouble %s",
  (trouble) => {
    const settings = fc.record({
      seed: fc.nat(),
      rarity: fc.constantFrom(11, 200, 1e9),
      deltaMs: fc.constantFrom(0.006, 2), // with 6 microseconds, many events have the same time
      events: fc.integer({ min: 2_500, max: 3_500 }),
      span: fc.integer({ min: 250, max: 500 }),
    });
    let mostEvents = 0;
    fc.assert(
      fc.property(settings, ({ seed, rarity, deltaMs, events, span }) => {
        const { faults, ...parts } = troubles(180 * deltaMs, 2 * deltaMs)[trouble];
        const model = systemModel({
          timing: asynchronous({ medianMs: deltaMs / 3, fairMs: deltaMs }),
          clocks: perfectClocks,
          ...parts,
        });
        for (const trace of [false, true]) {
          const [relayed, ordinary] = [faults, [...faults, neverStrikes]].map((faults) => {
            const seen: string[] = [];
            const until = { events, timeMs: span * deltaMs };
            const protocol = juggling(rarity, (text) => seen.push(text));
            const run = simulate(protocol, { nodes: 3, model, seed, faults, until, trace });
            return [run.metrics, run.violations, seen.join("\n"), trace && run.fingerprint] as const;
          });
          expect(relayed).toEqual(ordinary);
          mostEvents = Math.max(mostEvents, relayed![0].events);
        }
      }),
      { numRuns: deep(5, 60) },
    );
    expect(mostEvents).toBeGreaterThan(2_200); // a trace has 2,000 checked steps first
  },
);

it("a relayed step that changes a frozen message is blamed on its handler", () => {
  const frozen = Object.freeze({ type: "Ball", hops: 0 } as const);
  const changing = defineProtocol<number, Ball>({
    name: "changing",
    init: ({ self }) => (self === "A" ? [0, send("B", frozen) as never] : [0]),
    onMessage: {
      Ball: (count, ball, { from }) => {
        if (count === 70) Object.assign(ball, { hops: 1 });
        return [count + 1, send(from, ball) as never];
      },
    },
    onTimer: {},
  });
  const model = systemModel({ timing: asynchronous({ medianMs: 1, fairMs: 2 }) });
  expect(() => simulate(changing, { nodes: 2, model, trace: false })).toThrow(/onMessage\.Ball.* B\b/);
});
