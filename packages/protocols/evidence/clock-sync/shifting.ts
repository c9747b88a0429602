/**
 * The proof that no algorithm synchronizes clocks better than u (1 - 1 / n) — Lundelius & Lynch 1984, §3, as
 * executions. Suppose that a node starts later, that its messages take less time by the same amount, and that messages
 * to it take more. No node can notice this: each clock reads the same when a message arrives, so each node does the
 * same. The proof has a row of n such executions. In one of them two corrected clocks are at least that far apart, for
 * any algorithm.
 */
import { requireRanges, whole, zeroOrMore } from "@lightcone/simulation/parts";

/** When each clock reads 0, in real time, and the delay of the message from i to j. */
export type Execution = {
  readonly starts: readonly number[];
  readonly delays: readonly (readonly number[])[];
};

/**
 * The correction that node i computes from its clock's readings when the messages of the others arrive. Each node sends
 * its message when its clock reads 0. The reading at index `self` is 0.
 */
export type Algorithm = (readings: readonly number[], self: number) => number;

/** The readings of node j's clock when the messages of the others arrive. */
export const readingsOf = ({ starts, delays }: Execution, j: number): readonly number[] =>
  starts.map((start, i) => (i === j ? 0 : start + delays[i]![j]! - starts[j]!));

/** The greatest difference between two corrected clocks. */
export function skewOf(execution: Execution, algorithm: Algorithm): number {
  const corrected = execution.starts.map((start, j) => algorithm(readingsOf(execution, j), j) - start);
  return Math.max(...corrected) - Math.min(...corrected);
}

/** The execution in which the node starts later by `by`. No node can distinguish it from the given one. */
export const shift = ({ starts, delays }: Execution, node: number, by: number): Execution => ({
  starts: starts.map((start, i) => (i === node ? start + by : start)),
  delays: delays.map((row, i) =>
    row.map((delay, j) => (i === node ? delay - by : j === node ? delay + by : delay)),
  ),
});

function requireDelays(where: string, d: number, u: number): void {
  const uncertain = {
    holds: (value: number) => value >= 0 && value <= d,
    advice: `give a number from 0 to d, which is ${d}`,
  };
  requireRanges(where, { d: [d, zeroOrMore], u: [u, uncertain] });
}

/**
 * The executions of the proof. In the first one, messages to later nodes are slow and messages to earlier nodes are
 * fast. Each further one shifts the next node by u, and all delays remain between d - u and d.
 */
export function shiftedExecutions(n: number, d: number, u: number): readonly Execution[] {
  requireRanges("shiftedExecutions", { n: [n, whole(1, 200)] });
  requireDelays("shiftedExecutions", d, u);
  const nodes = Array.from({ length: n }, (_, i) => i);
  const first: Execution = {
    starts: nodes.map(() => 0),
    delays: nodes.map((i) => nodes.map((j) => (i < j ? d : d - u))),
  };
  return nodes.slice(1).reduce((row, i) => [...row, shift(row.at(-1)!, i - 1, u)], [first]);
}

/** The greatest skew that the algorithm leaves in any of these executions: at least u (1 - 1 / n). */
export const worstOfShifted = (algorithm: Algorithm, n: number, d: number, u: number): number =>
  Math.max(...shiftedExecutions(n, d, u).map((execution) => skewOf(execution, algorithm)));

/** The averaging algorithm in this form. */
export const averagingAlgorithm =
  (d: number, u: number): Algorithm =>
  (readings, self) =>
    readings.reduce((sum, reading, i) => sum + (i === self ? 0 : d - u / 2 - reading), 0) / readings.length;

/**
 * The greatest skew if each message takes either the least or the greatest delay. A node's correction depends only on
 * the messages to it, so the worst cases of the nodes combine freely: n 2^(n - 1) cases cover all 2^(n (n - 1)). The
 * skew of averaging is a maximum of linear functions of the delays, so for averaging no other delays are worse.
 */
export function worstOfExtremes(algorithm: Algorithm, n: number, d: number, u: number): number {
  requireRanges("worstOfExtremes", { n: [n, whole(1, 16)] });
  requireDelays("worstOfExtremes", d, u);
  const ranges = Array.from({ length: n }, (_, self) => {
    const corrections = Array.from({ length: 2 ** (n - 1) }, (_, pattern) => {
      const fast = (i: number) => (pattern >> (i < self ? i : i - 1)) & 1;
      const readings = Array.from({ length: n }, (_, i) => (i === self ? 0 : fast(i) ? d - u : d));
      return algorithm(readings, self);
    });
    return { least: Math.min(...corrections), most: Math.max(...corrections) };
  });
  const apart = ranges.flatMap(({ most }, a) => ranges.map(({ least }, b) => (a === b ? 0 : most - least)));
  return Math.max(...apart);
}
