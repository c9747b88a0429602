import { canonicalText } from "../values/canonical.ts";
import { checkedOptions } from "../values/options.ts";
import type { Run } from "./run.ts";

/**
 * A unique identity for each event of a run, which a fork of the run shares. It consists of the node and the cause: a
 * message by its link and number, a timer by its name and how often it was set, or the nth start or crash.
 */
export function identities(run: Run): string[] {
  const { trace, names } = run;
  const { events, envelopes, timers } = trace;
  const counts = new Map<string, number>();
  return Array.from({ length: trace.length }, (_, i) => {
    const node = names[events.node.at(i)]!;
    const record = events.record.at(i);
    const kind = trace.happening(i);
    if (kind === "message") {
      const copy = envelopes.copy.at(record) === 1 ? " again" : "";
      return `${node} receives ${names[envelopes.from.at(record)]} ${envelopes.index.at(record)}${copy}`;
    }
    if (kind === "timer") return `${node} timer ${timers.name[record]} ${timers.index.at(record)}`;
    const name = `${node} ${kind}`;
    const count = counts.get(name) ?? 0;
    counts.set(name, count + 1);
    return `${name} ${count}`;
  });
}

/** The differences between two runs. Events are given by their numbers in `a` and `b`. */
export type RunComparison = {
  /** The number of events at the beginning that are equal in every respect. */
  readonly common: number;
  /** Events that only one of the runs has. */
  readonly onlyInA: readonly number[];
  readonly onlyInB: readonly number[];
  /** Events that both runs have, but at another time or with another resulting state. */
  readonly changed: readonly { readonly a: number; readonly b: number }[];
  /** The nodes and clients whose complete views are equal, so that they cannot distinguish the runs. */
  readonly indistinguishableTo: readonly string[];
};

/**
 * Compares two runs event by event, by identity, and the views of all nodes and clients that are in both.
 *
 * @example
 * const usual = {
 *   nodes: 2,
 *   model: systemModel({ timing: asynchronous(), links: lossy({ probability: 0 }) }),
 *   until: { timeMs: 300 },
 * };
 * const withLoss = simulate(ping(), { ...usual, faults: [drop("A", "B", { nth: 2 })] });
 * compare(simulate(ping(), usual), withLoss);
 */
export function compare(a: Run, b: Run): RunComparison {
  const ofA = identities(a);
  const ofB = identities(b);
  const inB = new Map(ofB.map((identity, i) => [identity, i]));
  const inA = new Set(ofA);
  const isSame = (i: number, j: number) =>
    a.trace.events.at.at(i) === b.trace.events.at.at(j) &&
    canonicalText(a.trace.events.state[i]) === canonicalText(b.trace.events.state[j]);
  const pairs = ofA.flatMap((identity, i) => {
    const j = inB.get(identity);
    return j === undefined ? [] : [{ a: i, b: j }];
  });
  const differs = ofA.findIndex((identity, i) => identity !== ofB[i] || !isSame(i, i));
  return {
    common: differs < 0 ? Math.min(ofA.length, ofB.length) : differs,
    onlyInA: ofA.flatMap((identity, i) => (inB.has(identity) ? [] : [i])),
    onlyInB: ofB.flatMap((identity, i) => (inA.has(identity) ? [] : [i])),
    changed: pairs.filter(({ a: i, b: j }) => !isSame(i, j)),
    indistinguishableTo: indistinguishable(a, b),
  };
}

/**
 * The nodes and clients to which two runs are indistinguishable. With `before`, only their views up to these events
 * count.
 */
export const indistinguishable = (
  a: Run,
  b: Run,
  before: { readonly a?: number; readonly b?: number } = {},
): string[] => {
  checkedOptions("indistinguishable", before, { a: "number", b: "number" });
  return a.names
    .filter((name) => b.names.includes(name))
    .filter((name) => {
      const view = (run: Run, end = Infinity) => canonicalText(run.viewOf(name, { before: end }));
      return view(a, before.a) === view(b, before.b);
    });
};
