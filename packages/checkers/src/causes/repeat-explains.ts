/** Clients repeat many requests without harm. This rules out the repeats that cannot have led to an answer. */
import { areEqual, itemsOf } from "@lightcone/histories";
import type { Execution } from "@lightcone/simulation";
import { isBefore } from "../shrink/anomalies/calls.ts";
import type { Answer, Request } from "./requests.ts";
import { isRead, isTraceable, valueOf } from "./suspect.ts";

/**
 * Whether a second effect of `repeated` can explain the answer. `changes` are the requests that may have changed its key.
 * The rules know registers, counters and collections that only grow. In any other object, every repeat is a suspect.
 */
export function repeatExplains(
  execution: Execution,
  repeated: Request,
  { request, witness }: Omit<Answer, "repeat">,
  changes: readonly Request[],
): boolean {
  const hasOnly = (...names: string[]) => changes.every(({ f }) => names.includes(f));
  const value = valueOf(repeated);
  const { result } = request;
  if (hasOnly("write", "put", "cas")) {
    const isSeen = [request, witness].some((read) => read && isRead(read) && areEqual(read.result, value));
    if (isRead(request) && !isSeen) return false;
    return repeated.f === "cas" || mayOverwrite(execution, repeated, changes);
  }
  if (!hasOnly("add", "append")) return true;
  if (typeof result === "number") return mayBeTooHigh(result, request, changes);
  const items = itemsOf(result);
  if (items === undefined || !isTraceable(value, result)) return true;
  return items.filter((item) => item === value).length > 1;
}

/** A second write of the same value matters only if another change can fall between the two. */
function mayOverwrite(execution: Execution, write: Request, changes: readonly Request[]): boolean {
  const last = lastDeliveryFor(execution, write);
  return changes.some(
    (other) => other !== write && !isBefore(other, write) && other.received.some((event) => event < last),
  );
}

/** The last arrival at a server of the request, or of a message that follows from it. */
function lastDeliveryFor({ events, envelopes, nodes, clients }: Execution, { received }: Request): number {
  const following = new Set(received);
  let last = received.at(-1)!;
  for (let event = received[0]!; event < events.length; event++) {
    const { node, envelope, setBy, wroteBy } = events[event]!;
    const trigger = envelope === undefined ? (setBy ?? wroteBy) : envelopes[envelope]!.sentBy;
    if (trigger === undefined || !following.has(trigger) || node >= nodes.length - clients) continue;
    following.add(event);
    if (envelope !== undefined) last = Math.max(last, event);
  }
  return last;
}

/** If all amounts are positive, a repeat cannot explain a sum that is too low. */
function mayBeTooHigh(sum: number, request: Request, adds: readonly Request[]): boolean {
  if (!adds.map(valueOf).every((amount) => typeof amount === "number" && amount > 0)) return true;
  const certain = adds.filter((add) => add === request || (add.outcome === "ok" && isBefore(add, request)));
  return sum > certain.reduce((total, add) => total + Number(valueOf(add)), 0);
}
