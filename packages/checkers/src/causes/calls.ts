/** Pairs the calls of async services, and the requests of their clients, with their answers. */
import type { Execution, ExecutionEnvelope, Value } from "@lightcone/simulation";
import { httpText } from "@lightcone/simulation/parts";
import { isAtService, isRedirectToEntry } from "./async-events.ts";

/** A call as far as it has come. A retry or a duplicate is a call of its own. */
export type Call = {
  readonly envelope: ExecutionEnvelope;
  /** Null if the call has not arrived. */
  readonly arrival: number | null;
  readonly answer: ExecutionEnvelope | null;
};

/** The fields of the messages `Call` and `Answer` of services, and `Request` and `Reply` of clients. */
type Fields = {
  readonly type?: string;
  readonly id?: string | number;
  readonly request?: string;
  readonly status?: number;
  readonly body?: string;
  readonly operation?: Value;
  readonly outcome?: string;
  readonly result?: Value;
};

export const fieldsOf = ({ messages }: Execution, { message }: ExecutionEnvelope): Fields =>
  Object(messages[message]) as Fields;

export const isBetweenServices = (execution: Execution, { message, sentBy }: ExecutionEnvelope): boolean =>
  httpText(execution.messages[message]) !== null && isAtService(execution, sentBy);

/** The calls up to an event, without those that only lead a client to the entry service. */
export function callsUntil(execution: Execution, last: number): Call[] {
  const sent = execution.envelopes.filter(({ sentBy }) => sentBy <= last);
  const ofType = (...types: string[]) =>
    sent.filter((envelope) => types.includes(fieldsOf(execution, envelope).type ?? ""));
  const answers = Map.groupBy(
    ofType("Answer", "Reply").filter(({ isCopy }) => !isCopy),
    (answer) => `${answer.to} ${answer.from} ${fieldsOf(execution, answer).id}`,
  );
  const takeAnswer = (call: ExecutionEnvelope, arrival: number) => {
    const candidates = answers.get(`${call.from} ${call.to} ${fieldsOf(execution, call).id}`) ?? [];
    const index = candidates.findIndex(
      ({ sentBy }) => sentBy >= arrival && !crashesBetween(execution, arrival, sentBy),
    );
    return index < 0 ? null : candidates.splice(index, 1)[0]!;
  };
  const arrivalOf = ({ deliveredBy }: ExecutionEnvelope) =>
    deliveredBy !== null && deliveredBy <= last ? deliveredBy : null;
  return ofType("Call", "Request")
    .map((envelope) => ({ envelope, arrival: arrivalOf(envelope) }))
    .sort((a, b) => (a.arrival ?? a.envelope.sentBy) - (b.arrival ?? b.envelope.sentBy))
    .map((call) => ({
      ...call,
      answer: call.arrival === null ? null : takeAnswer(call.envelope, call.arrival),
    }))
    .filter(({ arrival }) => arrival === null || !isRedirectToEntry(execution, arrival));
}

const crashesBetween = ({ events }: Execution, first: number, last: number): boolean =>
  events.slice(first, last).some(({ kind, node }) => kind === "crash" && node === events[first]!.node);

/** The strings and numbers that a call and its answer carry, such as keys, tokens and the parts of a path. */
export function valuesOf(execution: Execution, { envelope, answer }: Call): string[] {
  const { id, request = "", body, operation } = fieldsOf(execution, envelope);
  const answered = answer ? fieldsOf(execution, answer) : {};
  const parts = [
    operation === undefined ? request.split(/[/?&=]/).slice(1) : [id, operation],
    parsed(body),
    parsed(answered.body),
    answered.result,
  ];
  return [...new Set(leavesOf(parts))];
}

function parsed(body = ""): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return body;
  }
}

function leavesOf(value: unknown): string[] {
  if (typeof value === "object" && value !== null) return Object.values(value).flatMap(leavesOf);
  return typeof value === "number" || (typeof value === "string" && value !== "") ? [String(value)] : [];
}
