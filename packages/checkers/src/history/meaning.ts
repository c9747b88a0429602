import type { HistoryEvent, Value } from "@lightcone/simulation";
import { brief } from "../specifications/specification.ts";
import { areEqual } from "./equality.ts";
import { isQuestion } from "./independent.ts";
import type { Pair } from "./pairing.ts";
import { type Convention, isFields, isList, isPair, type Recorded } from "./record.ts";
import { areSteps, asked, known, missingStep, within, withoutReads } from "./steps.ts";
import { Unreadable } from "./unreadable.ts";

/** An operation and its outcome. `hasUnknownNil` says that a read of nil was taken as unknown. */
export type Meaning = Pick<HistoryEvent, "kind" | "operation" | "result"> & {
  readonly hasUnknownNil?: boolean;
};

/** An operation and its outcome; `info` if the outcome is unknown. */
export function meaningOf(pair: Pair, convention: Convention): Meaning {
  if (isTransaction(pair)) return transaction(pair, convention);
  const { invoke, end } = pair;
  const operation = operationOf(invoke);
  if (end === null || end.type === "info") return { kind: "info", operation, result: null };
  if (end.type === "fail") return { operation, ...failure(invoke, end, convention) };
  const result = resultOf(invoke, end);
  if (invoke.f === "read" && result === null && convention.nilMeans === "unknown")
    return { kind: "info", operation, result, hasUnknownNil: true };
  return { kind: "ok", operation, result };
}

/**
 * The meaning of `:fail` in a log. In the well-known recordings of etcd only comparisons and reads fail. If another
 * operation fails without an error, the client reports no errors, and a failed `:cas` may never have run.
 */
export const failMeansInLog = (records: readonly Recorded[]): Convention["failMeans"] =>
  records.some(({ type, f, error }) => type === "fail" && f !== "cas" && error === undefined)
    ? "not"
    : "happened";

/** Errors that report a comparison with another value, or with a key that has none. */
const COMPARED =
  /^[[\s:"]*(?:(?:key-)?not[- ]found|key-does-not-exist|precondition-failed|(?:cas|compare)-failed|(?:cas-|value-)?mismatch)(?![\w-])/i;

/** Errors that report a key without a value. */
const MISSING = /^[[\s:"]*(?:(?:key-)?not[- ]found|key-does-not-exist)(?![\w-])/i;

function failure({ f }: Recorded, { error }: Recorded, { failMeans }: Convention) {
  if (failMeans === "not") return { kind: "fail", result: null } as const;
  const reason = typeof error === "string" || error === undefined ? error : JSON.stringify(error);
  if ((f === "read" || f === "get") && MISSING.test(reason ?? ""))
    return { kind: "ok", result: null } as const;
  if (f === "cas" && (reason === undefined || COMPARED.test(reason)))
    return { kind: "ok", result: false } as const;
  return {
    kind: reason === undefined || f === "read" || f === "get" ? "info" : "fail",
    result: null,
  } as const;
}

function operationOf({ f, key, value, line }: Recorded): Value {
  if (f === null) throw new Unreadable(line, "the :f is null, but must be a name such as :read");
  const named = { f: f === "final-read" ? "read" : f, ...(key === undefined ? {} : { key }) };
  if (isQuestion(f)) return named;
  if (f === "cas") return { ...named, ...fromAndTo(value, line) };
  return value === null && f !== "write" && f !== "put" ? named : { ...named, value };
}

function fromAndTo(value: Value, line: number): { readonly from: Value; readonly to: Value } {
  if (isPair(value)) return { from: value[0], to: value[1] };
  if (isFields(value) && "from" in value && "to" in value) return { from: value["from"]!, to: value["to"]! };
  throw new Unreadable(line, "the value of :cas must be [from to]");
}

function resultOf(invoke: Recorded, end: Recorded): Value {
  if (invoke.f === "cas") return end.result ?? true;
  if (end.result !== undefined) return end.result;
  // A completed operation usually repeats its value. A different value is a result.
  return isQuestion(invoke.f) || !areEqual(end.value, invoke.value) ? end.value : null;
}

const isTransaction = ({ invoke: { f, value }, end }: Pair): boolean =>
  f === "txn" || (f === null && isList(value)) || areSteps(value) || (value === null && areSteps(end?.value));

function transaction({ invoke, end }: Pair, convention: Convention): Meaning {
  const { key, line } = invoke;
  const planned = invoke.value ?? [];
  if (!isList(planned))
    throw new Unreadable(line, "the value of a transaction must be a list such as [[:r :x nil] [:w :y 2]]");
  const operationWith = (steps: readonly Value[]): Value =>
    key === undefined ? { f: "txn", value: asked(steps) } : { f: "txn", key, value: asked(steps) };
  if (end?.type !== "ok") {
    const kind = end?.type === "fail" ? failure(invoke, end, convention).kind : "info";
    return { kind, operation: operationWith(within(key, planned)), result: null };
  }
  // If the file has the outcome in a field of its own, the value only repeats the request.
  const answer = end.result === undefined ? end.value : end.result;
  const done = isList(answer) ? answer : withoutReads(planned);
  const missing = isList(answer) ? missingStep(planned, answer) : undefined;
  if (missing !== undefined)
    throw new Unreadable(
      end.line,
      `the completion does not answer the step ${brief(missing)} of its invocation in line ${line}: record the same steps in both`,
    );
  const result = within(key, known(done, convention));
  return { kind: "ok", operation: operationWith(result), result, hasUnknownNil: result.length < done.length };
}
