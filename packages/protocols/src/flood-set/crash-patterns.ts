/**
 * All effects that crashes can have on a synchronous algorithm: which nodes crash, in which round, and which nodes
 * still get their last messages (Lynch, "Distributed Algorithms", 1996, §6.1: a process may stop in the middle of its
 * message sending step).
 */
import { Mistake, type NodeId } from "@lightcone/simulation";
import { checkedOptions, requireRanges, whole } from "@lightcone/simulation/parts";
import type { Adversary } from "../shared/lock-step.ts";

/** The node crashes in this round. Of its messages in this round, only those to `reaches` are sent. */
export type Crash = { readonly node: NodeId; readonly round: number; readonly reaches: readonly NodeId[] };
export type CrashPattern = readonly Crash[];

/** The limit for the length of a list of patterns, subsets or vectors: longer lists do not fit into memory. */
const limit = 10_000_000;
export const refuseMany = (count: number, what: string): void => {
  if (!(count <= limit)) throw new Mistake(`There are over 10,000,000 ${what}: take fewer nodes.`);
};

/** All subsets, the empty one first. */
export const subsets = <Item>(items: readonly Item[]): readonly (readonly Item[])[] =>
  items.reduce<readonly (readonly Item[])[]>(
    (all, item) => [...all, ...all.map((subset) => [...subset, item])],
    [[]],
  );

/** The sum over k <= f of C(n, k) (rounds 2^(n - 1))^k. */
function countOfPatterns(n: number, f: number, rounds: number): number {
  let sum = 0;
  let term = 1;
  for (let k = 0; k <= Math.min(f, n); k++) {
    sum += term;
    term *= ((n - k) / (k + 1)) * rounds * 2 ** (n - 1);
  }
  return sum;
}

/**
 * Every pattern in which at most `f` nodes crash within the first `rounds` rounds.
 *
 * @example
 * crashPatterns(["A", "B", "C"], { f: 1, rounds: 1 });
 */
export function crashPatterns(
  cluster: readonly NodeId[],
  options: { readonly f: number; readonly rounds: number },
): readonly CrashPattern[] {
  const { f, rounds } = checkedOptions("crashPatterns", options, ["f", "rounds"]);
  requireRanges("crashPatterns", { f: [f, whole(0, 1_000)], rounds: [rounds, whole(0, 1_000)] });
  refuseMany(countOfPatterns(cluster.length, f, rounds), "patterns of crashes");
  const crashesOf = (node: NodeId): readonly Crash[] =>
    Array.from({ length: rounds }, (_, i) => i + 1).flatMap((round) =>
      subsets(cluster.filter((other) => other !== node)).map((reaches) => ({ node, round, reaches })),
    );
  const from = (place: number, left: number): readonly CrashPattern[] => {
    const node = cluster[place];
    if (node === undefined) return [[]];
    const spared = from(place + 1, left);
    if (left === 0) return spared;
    const rest = from(place + 1, left - 1);
    return [...spared, ...crashesOf(node).flatMap((crash) => rest.map((others) => [crash, ...others]))];
  };
  return from(0, f);
}

/**
 * The adversary that causes exactly these crashes.
 *
 * @example
 * const hasty = floodSetRounds({ inputs: [0, 1, 1], f: 1, rounds: 1 });
 * const patterns = crashPatterns(["A", "B", "C"], { f: 1, rounds: 1 });
 * playRounds(hasty, ["A", "B", "C"], crashing(patterns[2]!));
 */
export const crashing =
  <Content>(pattern: CrashPattern): Adversary<Content> =>
  (node, round, sends) => {
    const crash = pattern.find((one) => one.node === node);
    return crash?.round === round
      ? { sends: sends.filter(({ to }) => crash.reaches.includes(to)), halts: true }
      : { sends, halts: false };
  };
