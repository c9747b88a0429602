/** Advice for a client that waits in vain. Each piece needs evidence in the run, and fits the way the service is written. */
import type { Run } from "@lightcone/simulation";
import { isLive, isRecord } from "@lightcone/simulation/parts";
import { participantName } from "../../causes/participant-name.ts";
import { envelopesOf } from "./envelopes.ts";
import { middleOf, type Stall } from "./standstill.ts";
import { viewsAt } from "./views.ts";

export const stallAdvice = (run: Run, stall: Stall, supplied: readonly string[] = []): string | undefined =>
  isLive(run.protocol) ? abortAdvice(run, stall) : redirectAdvice(run, stall, supplied);

/**
 * Finds a request of the client, late in its wait, whose call was aborted before it left. If an earlier attempt for that
 * request was sent, its deadline has merely passed.
 */
function abortAdvice(run: Run, stall: Stall): string | undefined {
  const { events, abortedCalls } = run.trace;
  const calls = envelopesOf(run).filter(({ type }) => type === "Call");
  for (const [event, { to, site }] of abortedCalls) {
    if (events.at.at(event) < middleOf(stall) || events.at.at(event) > stall.at) continue;
    const steps = stepsBackToClient(run, event);
    if (nodeOf(run, steps.at(-1)!) !== stall.client) continue;
    if (calls.some((call) => call.to === to && steps.includes(call.sentBy))) continue;
    const place = site === null ? "" : ` at ${site}`;
    return `The call from ${nodeOf(run, event)} to ${to}${place} was aborted before it was sent. A signal stays aborted forever, so create a new one for each call.`;
  }
  return undefined;
}

const nodeOf = ({ names, trace }: Run, event: number): string => names[trace.events.node.at(event)]!;

/** An event, the event that sent its message or set its timer, and so on, up to a client or the start of a node. */
function stepsBackToClient(run: Run, last: number): number[] {
  const { trace } = run;
  const steps = [last];
  let event = last;
  while (run.nodes.includes(nodeOf(run, event))) {
    const happening = trace.happening(event);
    if (happening !== "message" && happening !== "timer") break;
    const triggers = happening === "message" ? trace.envelopes.sentBy : trace.timers.setBy;
    event = triggers.at(trace.events.record.at(event));
    steps.push(event);
  }
  return steps;
}

/** A client that is refused asks the same node again, so it never finds the leader. */
function redirectAdvice(
  run: Run,
  { client, since, at }: Stall,
  supplied: readonly string[],
): string | undefined {
  const replies = envelopesOf(run).filter(
    ({ type, to, sentAt }) => type === "Reply" && to === client && sentAt >= since && sentAt <= at,
  );
  const last = replies.at(-1);
  if (!last || supplied.includes(last.from)) return undefined;
  if (!run.worldAt(last.sentBy).nodes.some(({ id, up }) => up && id !== last.from)) return undefined;
  const isRefusal = replies.slice(-3).every(({ from, message }) => {
    const { outcome, result } = message as { readonly outcome?: string; readonly result?: unknown };
    return from === last.from && outcome === "fail" && !(isRecord(result) && "redirectTo" in result);
  });
  const role = viewsAt(run, last.sentBy).get(last.from)?.role;
  if (!isRefusal || role === "leader" || role === "primary") return undefined;
  return `${last.from} refuses the requests of ${participantName(client)}, and a refused client asks the same node again. If another node can serve them, answer with \`redirect\` instead of \`refuse\`.`;
}
