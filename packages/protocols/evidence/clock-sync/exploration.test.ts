/** Tries every combination of a few delays for all messages. */
import { covered } from "@lightcone/config/covered";
import {
  asynchronous,
  delay,
  offsetClocks,
  type Protocol,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import type { Tagged } from "@lightcone/simulation/parts";
import { expect, it } from "vitest";
import { skewMs } from "../../src/clock-sync/averaging.ts";
import { averaging, cristian, networkTime } from "../../src/clock-sync/index.ts";

const model = systemModel({ timing: asynchronous(), clocks: offsetClocks({ withinMs: 500 }) });

/** A message whose delay is chosen: sender, receiver, and its index among the messages between them. */
type Sent = readonly [from: string, to: string, nth: number];

/** All combinations of delays for the messages. */
const ways = (messages: readonly Sent[], delaysMs: readonly number[]) =>
  messages.reduce<readonly (readonly number[])[]>(
    (ways, _) => ways.flatMap((way) => delaysMs.map((ms) => [...way, ms])),
    [[]],
  );

function everyRun<State, Message extends Tagged, Timer extends string>(
  protocol: Protocol<State, Message, Timer>,
  { nodes, messages, delaysMs }: { nodes: number; messages: readonly Sent[]; delaysMs: readonly number[] },
) {
  const runs = ways(messages, delaysMs).map((way) => {
    const faults = messages.map(([from, to, nth], i) => delay(from, to, { nth, forMs: way[i]! }));
    return simulate(protocol, { nodes, model, faults, seed: 1, until: { timeMs: 900 } });
  });
  covered({ states: runs.reduce((events, { metrics }) => events + metrics.events, 0) });
  return { runs, violated: runs.flatMap(({ violations }) => violations.map(({ property }) => property)) };
}

it("averaging: three nodes, each of six messages takes 30, 40 or 50 ms", () => {
  const names = ["A", "B", "C"];
  const { runs, violated } = everyRun(averaging({ delayMs: 50, uncertaintyMs: 20 }), {
    nodes: 3,
    messages: names.flatMap((from) => names.flatMap((to) => (from === to ? [] : [[from, to, 1] as const]))),
    delaysMs: [30, 40, 50],
  });
  expect([runs.length, violated]).toEqual([729, []]);
  const skews = runs.map((run) =>
    skewMs(
      run.worldAt(run.metrics.events - 1).nodes.map(({ id, up, state }) => ({ id, up, state: state! })),
    )!,
  );
  expect(Math.max(...skews)).toBeCloseTo((20 * 2) / 3, 6); // the bound is reached, and never exceeded
});

const twice: readonly Sent[] = [
  ["B", "A", 1],
  ["A", "B", 1],
  ["B", "A", 2],
  ["A", "B", 2],
];
const server = { nodes: 2, messages: twice, delaysMs: [5, 10, 50, 200] };

it("Cristian's: a server and a client, each of four messages takes 5, 10, 50 or 200 ms", () => {
  const { runs, violated } = everyRun(cristian({ minMs: 5, attempts: 2 }), server);
  expect([runs.length, violated]).toEqual([256, []]);
});

it("network time: a server and a client, each of four messages takes 5, 10, 50 or 200 ms", () => {
  const { runs, violated } = everyRun(networkTime({ everyMs: 300, workMs: [1, 40] }), server);
  expect([runs.length, violated]).toEqual([256, []]);
});
