import { delay, type Fault, isMessageFault, isWorldFault, type MessageFault } from "../faults/fault.ts";
import { nameOf } from "../faults/legality.ts";
import type { Meter } from "../engine/simulate.ts";
import type { SystemModel } from "../model/system-model.ts";
import type { ScriptLine } from "../clients/scripted.ts";
import type { Workload } from "../clients/workload.ts";
import { none } from "../trace/trace.ts";
import { Mistake } from "../values/mistake.ts";
import { checkedOptions } from "../values/options.ts";
import { replay } from "./replay.ts";
import type { Run } from "./run.ts";

/** One message, by its link and its number there (from 1). */
export type MessageName = { readonly from: string; readonly to: string; readonly nth: number };

/** A change to a run: a fault, two messages that swap their arrival times, other operations of the clients, one more request, or a later end. */
export type Edit =
  | Fault
  | { readonly kind: "request"; readonly line: ScriptLine }
  | { readonly kind: "until"; readonly timeMs: number }
  | { readonly kind: "swap"; readonly first: MessageName; readonly second: MessageName }
  | { readonly kind: "input"; readonly workload: Workload };

/** Two messages that are in transit at the same time swap their arrival times. */
export const swap = (first: MessageName, second: MessageName): Edit => ({ kind: "swap", first, second });

/** Replaces the clients and their operations. */
export const input = (workload: Workload): Edit => ({ kind: "input", workload });

/**
 * Returns a run that is the same up to and including the event `at` and then differs by the edits. Everything that the
 * edits cannot influence stays the same and keeps its identity. With `model`, the new run has other assumptions.
 * Throws a `Mistake` for an edit of the past, or one that the model forbids.
 *
 * @example
 * const _model = systemModel({ timing: asynchronous(), failures: crashStop({ f: 1 }) });
 * const original = simulate(ping(), { nodes: 2, model: _model, until: { timeMs: 400 } });
 * fork(original, { at: 3, edits: [crash("B", { atMs: 150 })] });
 */
export function fork<State>(
  run: Run<State>,
  given: { at: number; edits: readonly Edit[]; model?: SystemModel },
  meter?: Meter,
): Run<State> {
  const { at, edits, model } = checkedOptions(
    "fork",
    given,
    { at: "number", edits: "list", model: "object" },
    ["at", "edits"],
  );
  const { trace } = run;
  if (!Number.isInteger(at) || at < 0 || at >= trace.length) {
    throw new Mistake(`fork({ at }) is ${at}: the run has the events 0 to ${trace.length - 1}.`);
  }
  const now = trace.events.at.at(at);
  const faults = edits.flatMap((edit): Fault[] => {
    if (edit.kind === "input" || edit.kind === "request" || edit.kind === "until") return [];
    if (edit.kind === "swap") return swapped(run, edit.first, edit.second);
    return [edit];
  });
  for (const fault of faults) refusePast(run, fault, at, now);
  const workload = edits.findLast((edit) => edit.kind === "input")?.workload;
  const requests = edits.flatMap((edit) => (edit.kind === "request" ? [edit.line] : []));
  for (const { atMs } of requests) refuseEarlier("A request", atMs, now);
  const timeMs = edits.findLast((edit) => edit.kind === "until")?.timeMs;
  if (timeMs !== undefined) refuseEarlier("An end", timeMs, now);
  const named = (fault: Fault) =>
    isMessageFault(fault) ? JSON.stringify([fault.from, fault.to, fault.nth]) : null;
  const replaced = new Set(faults.map(named).filter((name) => name !== null));
  const kept = run.options.faults.filter((fault) => !replaced.has(named(fault) ?? ""));
  const changes = {
    faults: [...kept, ...faults],
    ...(requests.length > 0 ? { requests: [...(run.options.requests ?? []), ...requests] } : {}),
    ...(timeMs === undefined ? {} : { until: { timeMs } }),
    ...(model ? { model } : {}),
    ...(workload ? { workload } : {}),
  };
  return replay(run, changes, meter);
}

function swapped(run: Run, first: MessageName, second: MessageName): Fault[] {
  const a = envelopeOf(run, first);
  const b = envelopeOf(run, second);
  const { arrivesAt, sentAt } = run.trace.envelopes;
  const forMs = (of: number, at: number) => (arrivesAt.at(at) - sentAt.at(of)) / 1000;
  for (const [of, at] of [
    [a, b],
    [b, a],
  ] as const) {
    if (!(forMs(of, at) > 0) || forMs(of, at) === Infinity) {
      throw new Mistake(
        "swap takes two messages that are in transit at the same time, but one of these arrives before the other is sent, or never: choose two others.",
      );
    }
  }
  return [
    delay(first.from, first.to, { nth: first.nth, forMs: forMs(a, b) }),
    delay(second.from, second.to, { nth: second.nth, forMs: forMs(b, a) }),
  ];
}

/** The envelope of the message. If there are two copies, it is the first. */
function envelopeOf(run: Run, { from, to, nth }: MessageName): number {
  const { envelopes } = run.trace;
  const fromPlace = run.names.indexOf(from);
  const toPlace = run.names.indexOf(to);
  for (let i = 0; i < envelopes.length; i++) {
    if (
      envelopes.from.at(i) === fromPlace &&
      envelopes.to.at(i) === toPlace &&
      envelopes.index.at(i) === nth - 1
    )
      return i;
  }
  throw new Mistake(`The run has no message ${nth} from ${from} to ${to}: choose one that was sent.`);
}

function refusePast(run: Run, fault: Fault, at: number, now: number): void {
  if (isMessageFault(fault)) return refuseDelivered(run, fault, at);
  if (isWorldFault(fault) && "atMs" in fault.on) refuseEarlier(nameOf(fault), fault.on.atMs, now);
}

function refuseEarlier(what: string, atMs: number, now: number): void {
  if (atMs * 1000 <= now)
    throw new Mistake(`${what} at ${atMs} ms would change the past: the fork begins at ${now / 1000} ms.`);
}

function refuseDelivered(run: Run, fault: MessageFault, at: number): void {
  const { envelopes } = run.trace;
  const from = run.names.indexOf(fault.from);
  const to = run.names.indexOf(fault.to);
  for (let i = 0; i < envelopes.length; i++) {
    if (envelopes.from.at(i) !== from || envelopes.to.at(i) !== to || envelopes.index.at(i) !== fault.nth - 1)
      continue;
    const delivery = envelopes.deliveredBy.at(i);
    if (delivery !== none && delivery <= at)
      throw new Mistake(
        `${nameOf(fault)} would change the past: it was delivered by event ${delivery}, and the fork begins after event ${at}.`,
      );
  }
}
