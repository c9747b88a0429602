/** The variables of an async service are not in its state, so only its messages show where it got a value. */
import { areEqual } from "@lightcone/histories";
import type { Execution, Value } from "@lightcone/simulation";
import { isAtService } from "./async-events.ts";
import type { Request } from "./requests.ts";
import { isRead } from "./suspect.ts";

/** The latest event at which the service that answered a read had received its result; null if no message had it. */
export function valueSourceOf(execution: Execution, read: Request): number | null {
  const { events, envelopes, messages } = execution;
  const { from: server, sentBy: answering } = envelopes[events[read.answered!]!.envelope!]!;
  if (!isRead(read) || read.outcome !== "ok" || !isAtService(execution, answering)) return null;
  for (let event = answering; event >= 0; event--) {
    const { node, envelope } = events[event]!;
    if (node !== server || envelope === undefined) continue;
    const payload = payloadOf(messages[envelopes[envelope]!.message]!);
    if (payload !== undefined && contains(payload, read.result)) return event;
  }
  return null;
}

/** The body of a call or an answer, or the value that a client writes. */
function payloadOf(message: Value): Value | undefined {
  const { body, operation } = message as {
    readonly body?: Value;
    readonly operation?: { readonly value?: Value };
  };
  if (typeof body !== "string") return operation?.value;
  try {
    return JSON.parse(body) as Value;
  } catch {
    return body;
  }
}

const contains = (whole: Value, value: Value): boolean =>
  areEqual(whole, value) ||
  (typeof whole === "object" && whole !== null && Object.values(whole).some((part) => contains(part, value)));
