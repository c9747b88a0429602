/** What must happen in time, and the clues if it does not. */
import { type Failure, fails, stalled } from "lightcone/checkers/judge";
import type { Run } from "lightcone/simulation";
import { callsIn, firstMissing, ms } from "./history.ts";

export const patienceMs = 500;

/** Every request from this time on succeeds. */
export function unanswered(run: Run, fromMs: number): Failure | null {
  const call = callsIn(run.history).find(({ isOk, startMs }) => !isOk && startMs >= fromMs);
  if (!call) return null;
  const { operation, startMs } = call;
  const says = `Ann asks ${operation.at} to ${operation.f === "read" ? "list its numbers" : `broadcast ${operation.value}`}, but gets no successful reply within ${patienceMs} ms.`;
  const { message, from, to, sentAt, sentBy, deliveredBy } = run.trace.envelopes;
  const request = message.findIndex(
    (_, row) =>
      from.at(row) >= run.nodes.length &&
      run.names[to.at(row)] === operation.at &&
      sentAt.at(row) / 1000 >= startMs,
  );
  const event = Math.max(deliveredBy.at(request), sentBy.at(request));
  return fails(says, { reason: "no reply", event });
}

/** A number that a surviving node has confirmed or listed reaches all surviving nodes in time. */
export function undelivered(
  run: Run,
  { calmAtMs, withinMs, gone }: { calmAtMs: number; withinMs: number; gone?: string | undefined },
): Failure | null {
  const calls = callsIn(run.history).filter(({ operation }) => operation.at !== gone);
  const missing = firstMissing(calls, (time) => Math.max(time, calmAtMs) + withinMs);
  if (!missing) return null;
  const { value, node, sinceMs, readMs } = missing;
  const since = calmAtMs > 0 ? " after the faults end" : "";
  const lastReads = new Map(
    calls.flatMap(({ operation, result, isOk }) =>
      isOk && operation.f === "read" ? [[operation.at, result]] : [],
    ),
  );
  const lacking = run.nodes.filter(
    (each) => (lastReads.get(each) as number[] | undefined)?.includes(value) === false,
  );
  const says = `${missing.says}, although every running node must have it within ${ms(withinMs)}${since}.`;
  const details = {
    reason: "not delivered",
    node,
    sinceMs: Math.max(sinceMs, calmAtMs),
    event: endOfTrail(run, value, lacking.length > 0 ? lacking : [node], readMs),
  };
  return stalled(run, says, details);
}

const contains = (data: unknown, value: number): boolean =>
  data === value ||
  (typeof data === "object" && Object.values(data ?? {}).some((part) => contains(part, value)));

/**
 * The event at which a number got stuck: the loss or arrival of the last message that carried it, or a later restart of the
 * receiver. Messages to the nodes that lack the number come first.
 */
function endOfTrail(
  { trace, nodes, names }: Run,
  value: number,
  lacking: readonly string[],
  untilMs: number,
) {
  if (value === 0) return undefined; // any counter in a message may be 0
  const { message, to, sentAt, sentBy, deliveredBy } = trace.envelopes;
  const rows = [...message.keys()].filter(
    (row) => to.at(row) < nodes.length && sentAt.at(row) < 1000 * untilMs && contains(message[row], value),
  );
  const toLacking = rows.findLast((row) => lacking.includes(names[to.at(row)]!));
  const row = toLacking ?? rows.at(-1);
  if (row === undefined) return undefined;
  const delivery = deliveredBy.at(row);
  if (delivery < 0) return sentBy.at(row);
  const restart = trace.events.state.findIndex(
    (_, event) =>
      event > delivery && trace.events.node.at(event) === to.at(row) && trace.happening(event) === "restart",
  );
  return restart < 0 ? delivery : restart;
}
