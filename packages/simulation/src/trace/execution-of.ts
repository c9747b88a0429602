import { listed } from "@lightcone/base";
import { canonicalText } from "../values/canonical.ts";
import { requireRanges, whole } from "../values/ranges.ts";
import { microseconds } from "../protocol/delay.ts";
import type {
  Execution,
  ExecutionCut,
  ExecutionEnvelope,
  ExecutionEvent,
  ExecutionTimer,
  Value,
} from "./execution.ts";
import type { Run } from "../runs/run.ts";
import { describeModel } from "../model/system-model.ts";
import { checkedOptions } from "../values/options.ts";
import { envelopesIn, type Excerpt, excerptFrom } from "./excerpt.ts";
import { faultsUpTo } from "./execution-faults.ts";
import { heartbeat } from "./heartbeat.ts";
import { fates, none, type Trace } from "./trace.ts";
import { withAppearance } from "../views/with-appearance.ts";

/** How much of a run to include. */
export type ExecutionLimits = {
  /** The number of events. */
  readonly limit?: number;
  /** The number of characters in distinct states and messages. */
  readonly size?: number;
  /** The first event. Default 0. */
  readonly from?: number;
};

/**
 * Converts a run to plain data, for diagrams and storage. It includes the first events, at least one, with their
 * messages and timers.
 *
 * @example
 * const _options = { nodes: 2, model: systemModel({ timing: asynchronous() }), until: { timeMs: 300 } };
 * executionOf(simulate(ping(), _options)).events.map(({ node, kind }) => ({ node, kind }));
 */
export function executionOf(run: Run, limits: ExecutionLimits = {}): Execution {
  const {
    limit = 2_000,
    size = Infinity,
    from = 0,
  } = checkedOptions("executionOf", limits, ["limit", "size", "from"]);
  const { trace, options, metrics } = run;
  const states = new Interned();
  const messages = new Interned();
  requireRanges("executionOf", { from: [from, whole(0, Math.max(0, trace.length - 1))] });
  const excerpt = excerptFrom(trace, from);
  const { carried, place, since } = excerpt;
  const count = countWithin(trace, { from, limit, size }, states, messages);
  const envelopes = new Map(envelopesIn(trace, excerpt, count).map((envelope, index) => [envelope, index]));
  const isCut = count < trace.length;
  const endedAt = isCut ? trace.events.at.at(count - 1) : metrics.endedAt;
  const faults = faultsUpTo(run, count, endedAt)
    .filter(({ event }) => event >= from)
    .map((fault) => ({
      ...fault,
      event: place(fault.event),
      envelope: envelopes.get(fault.envelope ?? none) ?? null,
    }));
  const violations = run.violations
    .filter(({ event }) => event >= from && event < count)
    .map((violation) => ({ ...violation, event: place(violation.event) }));
  const missingAssumptions = violations.length > 0 ? run.missingAssumptions : [];
  const captions = run.captions.map((one) => ({
    ...one,
    event: one.event !== null && one.event >= from && one.event < count ? place(one.event) : null,
  }));
  const execution = {
    protocol: run.protocol.name,
    seed: options.seed,
    model: describeModel(options.model),
    gst:
      options.model.timing.kind === "partiallySynchronous" ? microseconds(options.model.timing.gstMs) : null,
    nodes: run.names,
    clients: options.clients.length,
    events: eventsUpTo(trace, excerpt, count, envelopes, states),
    envelopes: envelopesUpTo(trace, excerpt, envelopes, count, endedAt, messages),
    timers: timersUpTo(trace, excerpt, count),
    cuts: cutsUpTo(trace, run.names, endedAt).filter(({ until }) => until === null || until >= since),
    violations,
    ...(missingAssumptions.length > 0 ? { missingAssumptions } : {}),
    ...(faults.length > 0 ? { faults } : {}),
    ...(captions.length > 0 ? { captions } : {}),
    states: states.values,
    messages: messages.values,
    endedAt,
    ...(from > 0 ? { skipped: from - carried.length, carried: carried.length } : {}),
    total: trace.length,
    fingerprint: run.fingerprint,
  };
  return withAppearance(execution, run.protocol, programsOf(run), {
    history: run.history,
    deeds: deedsUpTo(trace, excerpt, count),
    warnings: trace.warnings,
    pauses: trace.strikes.flatMap(({ fault, node, at }) =>
      fault.kind === "pause" ? { node, at, until: at + microseconds(fault.forMs) } : [],
    ),
    options,
  });
}

const deedsUpTo = ({ deeds }: Trace, { from, place }: Excerpt, count: number) =>
  [...deeds]
    .filter(([event]) => event >= from && event < count)
    .map(([event, all]) => ({
      event: place(event),
      text: listed(all.size > 3 ? [...[...all].slice(0, 2), "more"] : [...all]),
    }));

/** For each node and client, the protocols that it runs from crash to crash. */
function programsOf({ protocol, options: { nodes, clients, byzantine, versions, workload } }: Run) {
  // A view that `drawn` has added also fits the same protocol with other parameters.
  const { name, view } = protocol;
  const withView = (version: typeof protocol) =>
    view && version.name === name ? { view, ...version } : version;
  const ofNodes = nodes.map((node) =>
    Object.hasOwn(byzantine, node)
      ? [byzantine[node]!]
      : Object.hasOwn(versions, node)
        ? versions[node]!.map(withView)
        : [protocol],
  );
  return [...ofNodes, ...clients.map(() => (workload?.client ? [workload.client] : []))];
}

/** The first event beyond the limits. States may grow with every event, so the sizes are added up one by one. */
function countWithin(
  { length, events, envelopes }: Trace,
  { from, limit, size }: Required<ExecutionLimits>,
  states: Interned,
  messages: Interned,
): number {
  const most = Math.min(from + limit, length);
  let envelope = 0;
  while (envelope < envelopes.length && envelopes.sentBy.at(envelope) < from) envelope++;
  for (let i = from; i < most; i++) {
    const before = [states.values.length, messages.values.length] as const;
    states.place(events.state[i]);
    for (; envelope < envelopes.length && envelopes.sentBy.at(envelope) <= i; envelope++)
      messages.place(envelopes.message[envelope]);
    if (i === from || states.size + messages.size <= size) continue;
    // The values of this event, which may be large, are left out again.
    states.truncate(before[0]);
    messages.truncate(before[1]);
    return i;
  }
  return most;
}

/** For each included envelope of the trace, its index in the execution. */
type Places = ReadonlyMap<number, number>;

function eventsUpTo(
  trace: Trace,
  { from, carried, since, place }: Excerpt,
  count: number,
  envelopes: Places,
  states: Interned,
): ExecutionEvent[] {
  const { events, timers } = trace;
  const latest: number[] = [];
  const change = (i: number) => {
    const node = events.node.at(i);
    return { before: latest[node] ?? null, after: (latest[node] = states.place(events.state[i])) };
  };
  const list = carried.map((i): ExecutionEvent => {
    const kind = trace.happening(i);
    return {
      kind: kind === "crash" || kind === "pause" ? kind : "start",
      at: since,
      node: events.node.at(i),
      ...change(i),
    };
  });
  for (let i = from; i < count; i++) {
    const kind = trace.happening(i);
    const record = events.record.at(i);
    list.push({
      kind,
      at: events.at.at(i),
      node: events.node.at(i),
      ...(kind === "message" ? { envelope: envelopes.get(record)! } : {}),
      ...(kind === "timer" ? { timer: timers.name[record]!, setBy: place(timers.setBy.at(record)) } : {}),
      ...(kind === "sync" ? { wroteBy: place(record) } : {}),
      ...change(i),
    });
  }
  return list;
}

function envelopesUpTo(
  { envelopes }: Trace,
  { place }: Excerpt,
  included: Places,
  count: number,
  endedAt: number,
  messages: Interned,
): ExecutionEnvelope[] {
  const list: ExecutionEnvelope[] = [];
  for (const i of included.keys()) {
    const arrivesAt = envelopes.arrivesAt.at(i);
    const delivery = envelopes.deliveredBy.at(i);
    const fate = fates[envelopes.fate.at(i)]!;
    // Deliveries after the end of the included part have not happened yet.
    const isSettled = fate === "lost" || (fate === "delivered" ? delivery < count : arrivesAt <= endedAt);
    list.push({
      from: envelopes.from.at(i),
      to: envelopes.to.at(i),
      message: messages.place(envelopes.message[i]),
      sentBy: place(envelopes.sentBy.at(i)),
      sentAt: envelopes.sentAt.at(i),
      nth: envelopes.index.at(i) + 1,
      isCopy: envelopes.copy.at(i) === 1,
      arrivesAt: arrivesAt === Infinity ? null : arrivesAt,
      deliveredBy: fate === "delivered" && isSettled ? place(delivery) : null,
      fate: isSettled ? fate : "pending",
    });
  }
  return list;
}

const cutsUpTo = ({ cuts }: Trace, names: readonly string[], endedAt: number): ExecutionCut[] =>
  cuts
    .filter(({ since }) => since <= endedAt)
    .map(({ from, to, both, since, until }) => ({
      from: from.map((name) => names.indexOf(name)),
      to: to.map((name) => names.indexOf(name)),
      both,
      since,
      until: until > endedAt ? null : until,
    }));

function timersUpTo(
  { timers, canceledAt }: Trace,
  { from, place }: Excerpt,
  count: number,
): ExecutionTimer[] {
  const list: ExecutionTimer[] = [];
  for (let i = 0; i < timers.length; i++) {
    const setBy = timers.setBy.at(i);
    if (setBy >= count) continue;
    const firedBy = timers.firedBy.at(i);
    if (setBy < from && firedBy < from) continue;
    list.push({
      node: timers.node.at(i),
      name: timers.name[i]!,
      setBy: place(setBy),
      setAt: timers.setAt.at(i),
      dueAt: timers.dueAt.at(i),
      firedBy: firedBy !== none && firedBy < count ? place(firedBy) : null,
      ...(canceledAt.has(i) && { canceledAt: canceledAt.get(i)! }),
    });
  }
  return list;
}

/** `reply(id)` without a value sends the result undefined, which is not plain data. */
function withResult(value: Value): Value {
  const isMissing =
    typeof value === "object" && value !== null && "result" in value && value["result"] === undefined;
  return isMissing ? { ...value, result: null } : value;
}

/** A list of distinct values. Equal values share one index. */
class Interned {
  readonly values: Value[] = [];
  /** The total number of characters. */
  size = 0;
  private readonly seen = new Map<unknown, number>();
  private readonly places = new Map<string, number>();

  place(value: unknown): number {
    heartbeat();
    const known = this.seen.get(value);
    if (known !== undefined) return known;
    const text = canonicalText(value);
    const place = this.places.get(text) ?? this.add(value as Value, text);
    this.seen.set(value, place);
    return place;
  }

  truncate(length: number): void {
    this.values.length = length;
    for (const known of [this.seen, this.places as Map<unknown, number>])
      for (const [key, place] of known) if (place >= length) known.delete(key);
  }

  private add(value: Value, text: string): number {
    const place = this.values.push(withResult(value)) - 1;
    this.places.set(text, place);
    this.size += text.length;
    return place;
  }
}
