/**
 * Runs the profile call under load: a client requests pages at a given rate, whether or not earlier ones are finished.
 */
import {
  asynchronous,
  type Fault,
  type Latency,
  links,
  openLoop,
  perfectClocks,
  simulate,
  type SimulateOptions,
  systemModel,
  uniform,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { profileCallOptions } from "./option-rules.ts";
import { nodesOf, type Options, shop } from "./options.ts";
import { profileCall } from "./profile-call.ts";

export type Load = {
  readonly pages: number;
  /** The mean time between two pages, in milliseconds. */
  readonly everyMs: number;
  readonly seed: number;
  readonly latency?: Latency;
  readonly faults?: readonly Fault[];
};

/**
 * The options for `simulate`: nodes, system model, and load. The run lasts until all pages have ended.
 *
 * @example
 * simulate(profileCall(), underLoad({}, { pages: 5, everyMs: 100, seed: 1 })).history;
 */
export const underLoad = (options: Partial<Options>, load: Load): SimulateOptions => {
  checkedOptions("underLoad", options, profileCallOptions);
  const {
    pages,
    everyMs,
    seed,
    latency = uniform({ betweenMs: [1, 3] }),
    faults = [],
  } = checkedOptions("underLoad", load, {
    pages: "number",
    everyMs: "number",
    seed: "number",
    latency: "any",
    faults: "list",
  });
  return {
    nodes: nodesOf({ ...shop, ...options }),
    model: systemModel({ timing: asynchronous(), clocks: perfectClocks, links: links({ latency }) }),
    workload: openLoop({
      clients: 1,
      operations: pages,
      every: { exponentialMs: everyMs },
      mix: [{ operation: { f: "profile" } }],
      timeoutMs: 60_000,
      at: "front",
    }),
    faults,
    seed,
    until: { timeMs: 600_000 },
  };
};

/**
 * Runs the protocol with these options, or a mutant of it.
 *
 * @example
 * play({ hedgeMs: 10 }, { pages: 1, everyMs: 100, seed: 1 });
 */
export const play = (options: Partial<Options>, load: Load, protocol = profileCall(options)) =>
  simulate(protocol, underLoad(options, load));
