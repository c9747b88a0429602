/** Everything in a run that a sequence diagram could show, in the order of time. */
import { once } from "@lightcone/base";
import type { ExecutionCut, StateView } from "@lightcone/simulation";
import { linksOf } from "@lightcone/simulation/parts";
import { spanOf } from "../../cluster/clock.ts";
import { viewAt } from "../../state/view-at.ts";
import { isField, type Staging } from "../staging.ts";
import { type Fact, factsIn, freshFacts } from "./facts.ts";
import { type Mark, markOf } from "./marks.ts";

export type NodeFacts = { readonly node: number; readonly facts: readonly Fact[] };

/** An event, the end of a message that is not delivered, an edge of a partition, or the global stabilization time. */
export type Beat = {
  readonly micros: number;
  readonly event: number | null;
  readonly node: number | null;
  /** The envelope that ends here, and those that leave. */
  readonly arrival: number | null;
  readonly sent: readonly number[];
  readonly mark: Mark | null;
  readonly cut: { readonly of: ExecutionCut; readonly isEnd: boolean } | null;
  readonly isGst: boolean;
  /** The facts of the actors that the event may have changed, and those that it did change. */
  readonly states: readonly NodeFacts[];
  readonly news: readonly NodeFacts[];
};

export type Beats = {
  /** The facts of all actors at the start, and after the last beat. */
  readonly first: readonly NodeFacts[];
  readonly last: readonly NodeFacts[];
  readonly beats: readonly Beat[];
};

export const noBeat: Omit<Beat, "micros"> = {
  event: null,
  node: null,
  arrival: null,
  sent: [],
  mark: null,
  cut: null,
  isGst: false,
  states: [],
  news: [],
};

/** The event with which a diagram ends before its run does: a failure, or the win of a game. */
export function finalEvent({ execution, focus }: Staging): number | null {
  const { reached, isJudgedAtEnd } = execution.appearance?.goal ?? {};
  return focus?.event ?? (isJudgedAtEnd ? null : (reached?.event ?? null));
}

export function beatsOf(staging: Staging): Beats {
  const { execution, layout, servers, clients, fields } = staging;
  const { events, appearance, carried = 0 } = execution;
  const { order, ranks } = layout.timetable;
  const { sent, byNode } = linksOf(execution);
  const { start } = spanOf(layout);
  const elsewhere = Map.groupBy(appearance?.views?.elsewhere ?? [], ([event]) => event);
  const isServer = new Set(servers);
  const factsOfServer = once((view: StateView) => factsIn(fields, view, staging));
  const factsOfClient = once((view: StateView) => factsIn(Object.keys(view).filter(isField), view, staging));
  // The state of a client is machinery, unless it is a node for which the author has written a view.
  const hasState = (node: number) =>
    isServer.has(node) ||
    (appearance?.views !== undefined &&
      node < execution.nodes.length - execution.clients &&
      clients.some((client) => client.node === node));
  const present = new Map<number, readonly Fact[]>();
  const first = new Map<number, readonly Fact[]>();

  function statesAfter(event: number): NodeFacts[] {
    const { node, kind } = events[event]!;
    const others = (elsewhere.get(event) ?? []).map(([, other]) => other!);
    // The losses of a crash show at the restart.
    return [...(kind === "crash" ? [] : [node]), ...others]
      .filter((each) => hasState(each) && byNode[each]!.length > 0)
      .map((each) => ({
        node: each,
        facts: (isServer.has(each) ? factsOfServer : factsOfClient)(
          viewAt(execution, each === node ? event : byNode[each]![0]!, event),
        ),
      }));
  }

  const final = finalEvent(staging);
  const beats: Beat[] = [];
  for (const event of order.subarray(0, final === null ? order.length : ranks[final]! + 1)) {
    const { kind, at, node, envelope = null } = events[event]!;
    const states = statesAfter(event);
    const news = states
      .map(({ node: each, facts }) => ({ node: each, facts: freshFacts(present.get(each) ?? [], facts) }))
      .filter(({ facts }) => facts.length > 0);
    for (const state of states) present.set(state.node, state.facts);
    const beat = { ...noBeat, micros: at, event, node, sent: sent[event]! };
    if (event < carried || (kind === "start" && at <= start)) {
      for (const state of states) first.set(state.node, state.facts);
      beats.push(beat);
    } else {
      const mark = markOf(staging, event, beat.sent.length + news.length > 0);
      beats.push({ ...beat, arrival: envelope, mark, states, news });
    }
  }
  const end = final === null ? execution.endedAt : events[final]!.at;
  const listed = (facts: typeof first) => [...facts].map(([node, own]) => ({ node, facts: own }));
  return {
    first: listed(first),
    last: listed(present),
    // The sort is stable. A cut strikes what is sent at its time, and a message ends after the event that sends it.
    beats: [
      ...gstBeats(staging, start, end),
      ...cutBeats(staging, end),
      ...beats,
      ...vainArrivals(staging, end),
    ].sort((a, b) => a.micros - b.micros),
  };
}

const gstBeats = ({ execution: { gst } }: Staging, start: number, end: number): Beat[] =>
  gst !== null && gst > start && gst <= end ? [{ ...noBeat, micros: gst, isGst: true }] : [];

const cutBeats = ({ execution }: Staging, end: number): Beat[] =>
  [true, false]
    .flatMap((isEnd) =>
      execution.cuts.map((cut) => ({
        ...noBeat,
        micros: isEnd ? (cut.until ?? Infinity) : cut.since,
        cut: { of: cut, isEnd },
      })),
    )
    .filter(({ micros }) => micros <= end);

/** The messages that reach a crashed node, or that their receiver rejects. */
const vainArrivals = ({ execution }: Staging, end: number): Beat[] =>
  execution.envelopes.flatMap(({ fate, arrivesAt }, arrival) =>
    fate === "delivered" || fate === "pending" || fate === "lost" || arrivesAt === null || arrivesAt > end
      ? []
      : { ...noBeat, micros: arrivesAt, arrival },
  );
