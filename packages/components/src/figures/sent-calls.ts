/** What a service has sent in an event, as far as that decides which line of its code is marked. */
import { readSite } from "@lightcone/base";
import { type Execution, handlerOf } from "@lightcone/diagrams/executions";
import type { SentCall } from "@lightcone/cells/handlers";

type Envelope = Execution["envelopes"][number];
type Fields = { readonly type?: unknown; readonly id?: unknown; readonly request?: unknown };

/** Null if the event is not one of a service. */
export function sentByService(
  execution: Execution,
  event: number,
): { readonly calls: readonly SentCall[]; readonly hasAnswered: boolean } | null {
  const { events, states, envelopes, messages, nodes } = execution;
  if (!("resumedAt" in Object(states[events[event]!.after]))) return null;
  const fieldsOf = ({ message }: Envelope): Fields => Object(messages[message]);
  const sent = envelopes.filter(({ sentBy, isCopy }) => sentBy === event && !isCopy);
  const calls = sent.filter((envelope) => fieldsOf(envelope).type === "Call");
  const answerTo = (call: Envelope) =>
    envelopes.find(
      (other) =>
        other.from === call.to &&
        other.to === call.from &&
        fieldsOf(other).type === "Answer" &&
        fieldsOf(other).id === fieldsOf(call).id,
    );
  return {
    calls: calls.map((call) => ({
      host: nodes[call.to]!,
      request: String(fieldsOf(call).request),
      before: awaitResumedBy(execution, event),
      awaitedAt: awaitResumedBy(execution, answerTo(call)?.deliveredBy ?? null),
    })),
    hasAnswered: sent.length > calls.length,
  };
}

function awaitResumedBy(execution: Execution, event: number | null): SentCall["before"] {
  const [, site = ""] = (event === null ? null : handlerOf(execution, event)) ?? [];
  return readSite(site);
}
