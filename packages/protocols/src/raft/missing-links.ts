/**
 * Raft on a network in which some servers cannot reach one another, although a majority is fully connected — Howard and Abraham,
 * "Raft does not guarantee liveness in the face of network faults", Decentralized Thoughts, 2020.
 */
import { clog, constant, links, partiallySynchronous, simulate, systemModel } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { raft } from "./raft.ts";
import type { Options } from "./state.ts";

const servers = ["A", "B", "C", "D", "E"];

/** The pairs of servers that can reach each other, such as "AB". */
export type Graph = readonly string[];

/** A, B and C can reach one another; D can reach only B, and E only C. */
export const howardAndAbraham: Graph = ["AB", "AC", "BC", "BD", "CE"];

const pairs = servers.flatMap((a, i) => servers.slice(i + 1).map((b) => a + b));
const isTriangle = (graph: Graph) =>
  graph.some((ab) => servers.some((c) => graph.includes(ab[1]! + c) && graph.includes(ab[0]! + c)));

/** The 636 graphs of five servers in which three can reach one another. */
export const withATriangle: readonly Graph[] = Array.from({ length: 2 ** pairs.length }, (_, set) =>
  pairs.filter((_, i) => set & (1 << i)),
).filter(isTriangle);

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

/** Whether there is a leader after ten seconds, and at most one was elected in the last five. */
export function hasStableLeader(graph: Graph, options: Partial<Options>, seed: number): boolean {
  const changes = leaderChanges(graph, options, { seed, fromMs: 5_000, forMs: 5_000 });
  return changes !== null && changes <= 1;
}

/** One graph of each shape, and how many graphs have that shape if servers are renamed. The 636 graphs have 20 shapes. */
export function shapes(graphs: readonly Graph[]): readonly (readonly [Graph, number])[] {
  const seen = new Set<string>();
  return graphs.flatMap((graph) => {
    if (seen.has(graph.join())) return [];
    const sameShape = new Set(orders(servers).map((names) => renamed(graph, names).join()));
    for (const other of sameShape) seen.add(other);
    return [[graph, sameShape.size] as const];
  });
}

const renamed = (graph: Graph, names: readonly string[]): Graph =>
  pairs.filter((pair) => {
    const [a, b] = [...pair].map((server) => servers[names.indexOf(server)]!);
    return graph.includes(a! < b! ? a! + b! : b! + a!);
  });

const orders = (items: readonly string[]): readonly (readonly string[])[] =>
  items.length === 0
    ? [[]]
    : items.flatMap((first) =>
        orders(items.filter((item) => item !== first)).map((rest) => [first, ...rest]),
      );
