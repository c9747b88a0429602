/**
 * Raft on a network in which some servers cannot reach one another, although a majority is fully connected — Howard and Abraham,
 * "Raft does not guarantee liveness in the face of network faults", Decentralized Thoughts, 2020.
 */
import { clog, constant, links, partiallySynchronous, simulate, systemModel } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { raft } from "./raft.ts";
import type { Options } from "./state.ts";

export const servers = ["A", "B", "C", "D", "E"];

/** The pairs of servers that can reach each other, such as "AB". */
export type Graph = readonly string[];

/** A, B and C can reach one another; D can reach only B, and E only C. */
export const howardAndAbraham: Graph = ["AB", "AC", "BC", "BD", "CE"];

const model = systemModel({
  timing: partiallySynchronous({ gstMs: 1_000_000, deltaMs: 2 }),
  links: links({ latency: constant({ ms: 1 }) }),
});

export type Watched = { readonly seed: number; readonly fromMs: number; readonly forMs: number };

/**
 * How many leaders are elected in that time; null if there never was a leader.
 *
 * @example
 * leaderChanges(howardAndAbraham, {}, { seed: 1, fromMs: 1_000, forMs: 2_000 });
 */
export function leaderChanges(graph: Graph, options: Partial<Options>, watched: Watched) {
  const { seed, fromMs, forMs } = checkedOptions("leaderChanges", watched, {
    seed: "number",
    fromMs: "number",
    forMs: "number",
  });
  const isCut = (a: string, b: string) => a !== b && !graph.includes(a < b ? a + b : b + a);
  const { trace } = simulate(raft({ noop: false, ...options }), {
    nodes: servers,
    model,
    faults: servers.flatMap((a) => servers.filter((b) => isCut(a, b)).map((b) => clog(a, b, { atMs: 0 }))),
    seed,
    until: { timeMs: fromMs + forMs },
  });
  let elected = 0;
  let changes = 0;
  for (let event = 0; event < trace.length; event++) {
    const state = trace.events.state[event] as ReturnType<ReturnType<typeof raft>["init"]>[0] | null;
    if (!state?.leading || state.term <= elected) continue;
    elected = state.term;
    if (trace.events.at.at(event) >= 1_000 * fromMs) changes++;
  }
  return elected > 0 ? changes : null;
}
