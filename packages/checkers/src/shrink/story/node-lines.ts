import { operationWords } from "@lightcone/histories";
import type { Execution, ExecutionEvent, Value } from "@lightcone/simulation";
import { isRecord, linksOf, resumedAtIn } from "@lightcone/simulation/parts";
import { isIdleTimeout } from "./idle-timeout.ts";
import type { Line } from "./line.ts";
import { changedFields, fields, firingWords, messageWords, ms, proxyWords } from "./words.ts";

/** The events of nodes that may have led to the failure, and the state changes that they caused. */
export function nodeLines(execution: Execution, past: ReadonlySet<number>): Line[] {
  return [...eventsToTell(execution, past)].map((order) => {
    const event = execution.events[order]!;
    const belief = beliefAfter(event, execution);
    return { at: event.at, order, text: `${happening(event, execution)}${belief}` };
  });
}

/**
 * Selects the past events that changed a state, stopped a node or served a client, and those that sent a message to
 * such an event. Events that changed nothing are left out.
 */
function eventsToTell(execution: Execution, past: ReadonlySet<number>): ReadonlySet<number> {
  const { events, envelopes, nodes, clients } = execution;
  const { sent } = linksOf(execution);
  const reported = new Set<number>();
  const served = new Set<number>();
  const matters = (event: number | null) => event !== null && (reported.has(event) || served.has(event));
  for (let i = events.length - 1; i >= 0; i--) {
    const event = events[i]!;
    if (event.node >= nodes.length - clients) {
      if (past.has(i)) served.add(i); // the lines about clients cover it
      continue;
    }
    const isDisruption = ["crash", "restart", "pause"].includes(event.kind);
    const isReported =
      isDisruption ||
      (past.has(i) &&
        event.kind !== "start" &&
        !isIdleTimeout(execution, i) &&
        (hasChanged(event) ||
          requestIn(event, execution) !== null ||
          sent[i]!.some((envelope) => matters(envelopes[envelope]!.deliveredBy))));
    if (isReported) reported.add(i);
  }
  return new Set([...reported].sort((a, b) => a - b));
}

/** Equal states share one index. */
const hasChanged = ({ before, after }: ExecutionEvent): boolean => before !== after;

function beliefAfter(event: ExecutionEvent, { states, nodes }: Execution): string {
  const now = `; ${nodes[event.node]} now believes`;
  if (event.kind === "crash" || event.kind === "pause" || !hasChanged(event)) return "";
  const state = states[event.after]!;
  const isFresh = event.before === null || event.kind === "restart";
  const changed = isFresh ? fields(state) : changedFields(states[event.before!]!, state);
  const site = resumedAtIn(state);
  if (site === undefined) return `${now} ${changed}`;
  return (site === null ? "" : `, and continues at ${site}`) + (changed && `; it reports ${changed}`);
}

function happening(event: ExecutionEvent, execution: Execution): string {
  const node = execution.nodes[event.node]!;
  switch (event.kind) {
    case "message": {
      const request = requestIn(event, execution);
      if (request !== null) return `${node} receives ${request}${proxyWords(execution, event)}`;
      const { from, message, sentAt } = execution.envelopes[event.envelope!]!;
      const late = isOvertaken(event, execution) ? ` late, as it was sent at ${ms(sentAt)}` : "";
      return `${node} receives ${messageWords(execution.messages[message]!)} from ${execution.nodes[from]}${late}${proxyWords(execution, event)}`;
    }
    case "timer":
      return firingWords(execution, event);
    case "crash":
      return `${node} crashes`;
    case "restart":
      return `${node} comes back`;
    case "pause":
      return `${node} pauses`;
    case "sync":
      return `${node} has written to its disk`;
    case "start":
      return `${node} starts`;
  }
}

/** The request that a client sent, such as `c1's write(3)`; null if the event is not a client request. */
function requestIn(
  { envelope }: ExecutionEvent,
  { envelopes, messages, nodes, clients }: Execution,
): string | null {
  if (envelope === undefined) return null;
  const { from, message } = envelopes[envelope]!;
  const content: Value = messages[message]!;
  if (from < nodes.length - clients || !isRecord(content) || content["type"] !== "Request") return null;
  return `${nodes[from]}'s ${operationWords(content["operation"] ?? null)}`;
}

/** Whether the same node received a later message earlier. */
function isOvertaken({ envelope }: ExecutionEvent, { envelopes }: Execution): boolean {
  const late = envelopes[envelope!]!;
  return envelopes.some(
    ({ to, sentAt, deliveredBy }) =>
      to === late.to && sentAt > late.sentAt && deliveredBy !== null && deliveredBy < late.deliveredBy!,
  );
}
