/** Reads the requests of clients from the messages of an execution, which has no history. */
import type { Verdict } from "@lightcone/histories";
import type { Execution, HistoryEvent, Value } from "@lightcone/simulation";
import { isRecord } from "@lightcone/simulation/parts";
import { type Call, callsOf } from "../shrink/anomalies/calls.ts";
import { repeatExplains } from "./repeat-explains.ts";
import { isRead, suspectOf } from "./suspect.ts";

/** An operation with its events: the client asks, servers receive the request, and the client gets its answer. */
export type Request = Call & {
  readonly asked: number;
  readonly received: readonly number[];
  readonly answered: number | null;
};

/** The requests up to an event, in the order in which they began. */
export function requestsUntil({ events, envelopes, messages, nodes }: Execution, last: number): Request[] {
  const history: (HistoryEvent & { readonly event: number })[] = [];
  const begun = new Map<string, { readonly operation: Value; readonly received: number[] }>();
  const ended = new Set<string>();
  const note = (event: number, fields: Omit<HistoryEvent, "at" | "client">) =>
    history.push({ ...fields, client: nodes[events[event]!.node]!, at: events[event]!.at, event });
  for (const { message, sentBy, deliveredBy } of envelopes) {
    const body = messages[message];
    if (sentBy > last || !events[sentBy] || !isRecord(body)) continue;
    const { type, id, operation = null, outcome, result = null } = body as Record<string, Value>;
    if (typeof id !== "string") continue;
    if (type === "Request" && !begun.has(id)) {
      begun.set(id, { operation, received: [] });
      note(sentBy, { kind: "invoke", id, operation, result: null });
    }
    const request = begun.get(id);
    if (!request || deliveredBy === null || deliveredBy > last) continue;
    if (type === "Request") request.received.push(deliveredBy);
    const isAnswer =
      outcome === "ok" || (outcome === "fail" && !(isRecord(result) && "redirectTo" in result));
    if (type === "Reply" && isAnswer)
      note(deliveredBy, { kind: outcome, id, operation: request.operation, result });
  }
  // A client takes the first answer that arrives.
  const firsts = history
    .sort((a, b) => a.event - b.event)
    .filter(({ kind, id }) => kind === "invoke" || (!ended.has(id) && ended.add(id)));
  return callsOf(firsts).map((call) => ({
    ...call,
    asked: firsts[call.begun]!.event,
    received: begun.get(call.id)!.received.sort((a, b) => a - b),
    answered: firsts[call.ended]?.event ?? null,
  }));
}

/** An answer that a client gets, and the other requests that bear on it. */
export type Answer = {
  readonly request: Request;
  /** The request whose answer contradicts it, or else the last change of the same key before it. */
  readonly witness: Request | null;
  /** A repeated request that can explain the answer. */
  readonly repeat: Repeat | null;
};

/** A request that may have taken effect at both of these events. */
export type Repeat = {
  readonly request: Request;
  readonly events: readonly [first: number, second: number];
  /** Whether one server has its id twice in a list, such as a log. Otherwise it was delivered twice. */
  readonly isStored: boolean;
};

/** Null unless a client gets a successful answer at this event, or a refusal that an earlier answer contradicts. */
export function answerAt(execution: Execution, event: number, verdict?: Verdict): Answer | null {
  if (execution.events[event]?.envelope === undefined || execution.clients === 0) return null;
  const requests = requestsUntil(execution, event);
  const request = requests.find(({ answered }) => answered === event);
  if (!request) return null;
  const conflicting = conflictWith(request, requests, verdict);
  if (request.outcome === "fail") {
    const witness = conflicting ?? readOfRefused(request, requests);
    return witness ? { request, witness, repeat: null } : null;
  }
  const changes = requests.filter((other) => other.key === request.key && !isRead(other));
  const witness =
    conflicting ??
    (suspectOf(request, requests) as Request | undefined) ??
    changes.findLast((other) => other !== request && other.outcome === "ok") ??
    null;
  const suspects = [...changes, ...(witness ? [witness] : [])]
    .slice(-mostSuspects)
    .filter((other) => !isRead(other) && other.received.length > 1)
    .filter((other) => repeatExplains(execution, other, { request, witness }, changes));
  return { request, witness, repeat: repeatAmong(execution, suspects, event) };
}

/** The other side of the checker's conflict. A request that took effect twice can be both sides. */
function conflictWith({ id }: Request, requests: readonly Request[], verdict?: Verdict): Request | undefined {
  if (verdict?.kind !== "illegal") return undefined;
  // A page passes on the sandbox's verdict unchecked.
  const wrong = verdict.evidence?.blocking?.id;
  const other = verdict.evidence?.conflict?.operation?.id;
  if (id !== wrong && id !== other) return undefined;
  return requests.find((each) => each.id === (id === wrong ? other : wrong));
}

function readOfRefused(request: Request, requests: readonly Request[]): Request | undefined {
  return requests.find(
    (other) =>
      other.outcome === "ok" && other.ended > request.begun && suspectOf(other, requests) === request,
  );
}

/** Searching the states takes time, and an old request rarely shows first in a late answer. */
const mostSuspects = 20;

function repeatAmong(execution: Execution, requests: readonly Request[], last: number): Repeat | null {
  const { events } = execution;
  for (const request of requests.toReversed()) {
    const stored = storedTwice(execution, request, last);
    if (stored) return { request, events: stored, isStored: true };
    const [first, second] = request.received.filter(
      (event) => events[event]!.before !== events[event]!.after,
    );
    if (first !== undefined && second !== undefined)
      return { request, events: [first, second], isStored: false };
  }
  return null;
}

/** The first server with the request's id twice in one list: the events at which it got the first and the second. */
function storedTwice(
  { events, states, nodes, clients }: Execution,
  { id, asked }: Request,
  last: number,
): [number, number] | null {
  const firsts = new Map<number, number>();
  for (let event = asked; event <= last; event++) {
    const { node, before, after } = events[event]!;
    if (node >= nodes.length - clients || before === after) continue;
    const count = mostInOneList(states[after]!, id);
    if (count === 0) firsts.delete(node);
    else if (!firsts.has(node)) firsts.set(node, event);
    if (count > 1 && firsts.get(node) !== event) return [firsts.get(node)!, event];
  }
  return null;
}

function mostInOneList(value: Value, id: string): number {
  if (typeof value !== "object" || value === null) return 0;
  if (Array.isArray(value)) return (value as readonly Value[]).filter((item) => mentions(item, id)).length;
  return Object.values(value).reduce((most: number, part) => Math.max(most, mostInOneList(part, id)), 0);
}

const mentions = (value: Value, id: string): boolean =>
  value === id ||
  (typeof value === "object" && value !== null && Object.values(value).some((part) => mentions(part, id)));
