/** Runs the shop on a given network and reports the results. */
import {
  asynchronous,
  crashStop,
  executionOf,
  type Fault,
  links,
  perfectClocks,
  type Run,
  simulate,
  systemModel,
  uniform,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { type Browser, type Message, nodes, type Options, type State } from "./messages.ts";
import { chargesIn, shop } from "./shop.ts";

export type Network = {
  /** The minimum latency of a message; the random part adds up to a tenth. */
  readonly latencyMs?: number;
  /** The share of lost messages. */
  readonly loss?: number;
  /** The bandwidth of each link; unlimited by default. */
  readonly bytesPerMs?: number;
  readonly faults?: readonly Fault[];
  readonly seed?: number;
};

/**
 * Runs a shop until all visits are over. At most one machine may crash, and it does not restart.
 *
 * @example
 * open({ ...careful, visits: 2 }, { latencyMs: 20, loss: 0.1 });
 */
export const open = (options: Partial<Options>, network: Network = {}): Run<State> => {
  const {
    latencyMs = 10,
    loss = 0,
    bytesPerMs,
    faults = [],
    seed = 1,
  } = checkedOptions("open", network, {
    latencyMs: "number",
    loss: "number",
    bytesPerMs: "number",
    faults: "list",
    seed: "number",
  });
  return simulate(shop(options), {
    nodes,
    model: systemModel({
      timing: asynchronous(),
      clocks: perfectClocks,
      failures: crashStop({ f: 1 }),
      links: links({
        latency: uniform({ betweenMs: [latencyMs, 1.1 * latencyMs] }),
        loss,
        duplication: 0,
        ...(bytesPerMs !== undefined && { bandwidth: { bytesPerMs, queueBytes: 1e9 } }),
      }),
    }),
    faults,
    seed,
    until: { timeMs: 600_000 },
  });
};

/**
 * The results of a run. The times cover only orders that got a receipt.
 *
 * @example
 * report(open({ ...naive, visits: 20 }, { loss: 0.05 }));
 */
export function report(run: Run<State>) {
  const { nodes } = run.worldAt(run.metrics.events - 1);
  const { visits } = nodes[0]!.state as Browser;
  const times = visits.flatMap(({ orderMs }) => (orderMs === null ? [] : [orderMs])).sort((a, b) => a - b);
  const orders = chargesIn(nodes).map(({ order }) => order);
  return {
    visits: visits.length,
    sold: times.length,
    chargedTwice: orders.length - new Set(orders).size,
    timesMs: times,
    pageMs: Math.round(visits[0]?.pageMs ?? 0),
    medianMs: Math.round(times[Math.floor(times.length / 2)] ?? 0),
    slowestMs: Math.round(times.at(-1) ?? 0),
  };
}

/**
 * When each photo arrived, in whole milliseconds since the browser's first request.
 *
 * @example
 * photoTimesMs(open({ photos: 3, window: 1 }));
 */
export function photoTimesMs(run: Run<State>): number[] {
  const { events, envelopes, messages } = executionOf(run, { limit: Infinity });
  const isPhoto = (envelope: number) => (messages[envelopes[envelope]!.message] as Message).type === "Photo";
  return events
    .filter((event) => event.kind === "message" && isPhoto(event.envelope!))
    .map(({ at }) => Math.round((at - envelopes[0]!.sentAt) / 1_000));
}

/**
 * The total size of all messages in a run, in bytes.
 *
 * @example
 * [false, true].map((caches) => bytesCarried(open({ visits: 3, photos: 10, caches })));
 */
export function bytesCarried(run: Run<State>): number {
  const { envelopes, messages } = executionOf(run);
  return envelopes.reduce((sum, { message }) => sum + JSON.stringify(messages[message]).length, 0);
}
