import type { Value } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import type { Operation as Occurrence } from "../history/operation.ts";

/**
 * The behavior of an object, one operation at a time: the sequential specification of Herlihy & Wing (1990), §2. It is
 * a record of pure functions over a state that is plain data:
 *
 *     const register: Specification<number, { f: "write"; value: number } | { f: "read" }> = {
 *       initial: 0,
 *       step: (value, operation) =>
 *         operation.f === "write" ? { state: operation.value } : { state: value, result: value },
 *     };
 */
export type Specification<State, Operation> = {
  readonly initial: State;

  /**
   * The possible results of `operation` in `state`: one outcome, a list if the object can choose between several, or
   * null if the operation cannot take effect now (an `acquire` of a lock that is held).
   *
   * Checkers compare an outcome's `result` with the recorded one if both are known, so most specifications can ignore
   * the `result` parameter. It is undefined if the operation never returned. A specification whose results cannot be
   * listed, such as growing tokens, compares them itself.
   */
  step(
    state: State,
    operation: Operation,
    result: Value | undefined,
  ): Outcome<State> | readonly Outcome<State>[] | null;

  /** An operation in a few characters. Default: a call with its result, such as `read() → 1`. */
  describe?(operation: Operation, result: Value | undefined): string;

  /**
   * Names the part of the object that an operation belongs to, if the object has independent parts, such as keys. Each
   * part is then checked separately, starting from `initial` (locality: Herlihy & Wing, §3).
   */
  partition?(operation: Operation): string;

  /**
   * Must return true only if the operation, with this result, never changes a state. The search then places it as early
   * as possible. An operation that does change a state is reported as a `Mistake`.
   */
  isRead?(operation: Operation, result: Value | undefined): boolean;

  /**
   * For registers only, whose reads return the latest write: what the operation reads and writes if it takes effect, or
   * `{}` if neither is known. This makes histories with unique values quick to check, and weaker models decidable. Null
   * for any other operation, such as an append.
   */
  access?(operation: Operation, result: Value | undefined): Access | null;

  /**
   * The order of operations that results reveal. For example, items leave a queue in the order in which they entered.
   * It receives all operations on one part and returns a function that says whether the first of two overlapping
   * operations must have taken effect before the second, or null if no order can explain all results. Optional: without
   * it, the search finds the order by trying.
   */
  revealed?(operations: readonly Occurrence[], initial: State): Precedence | null;
};

/** Whether the first operation must have taken effect before the second. */
export type Precedence = (first: Occurrence, second: Occurrence) => boolean;

/** The state after the operation, and its result. Without a result, any recorded result is accepted. */
export type Outcome<State> = { readonly state: State; readonly result?: Value };

export type Access = { readonly reads?: Value; readonly writes?: Value };

/** Any specification. Checkers pass it only its own states and the operations of the history. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- the types of a learner's own state and operations
export type AnySpecification = Specification<any, any>;

/** Operations that return something. Their result is shown even if it is null. */
export const isQuestion = (name: string): boolean => ["read", "get", "dequeue", "pop"].includes(name);

/** `write(1)`, `read() → 3`, `cas("x", 1, 2) → true`, or `read() → ?` if the result is unknown. */
export function describeCall(operation: Value, result: Value | undefined): string {
  const { f, ...fields } = callOf(operation) ?? { f: "operation", value: operation };
  const call = `${f}(${Object.values(fields).map(brief).join(", ")})`;
  if (result === undefined) return `${call} → ?`;
  return result === null && !isQuestion(f) ? call : `${call} → ${brief(result)}`;
}

/** An operation as the client invoked it, such as `write(3)`. */
export function operationWords(operation: Value): string {
  const call = callOf(operation);
  if (call === null) return brief(operation);
  const { f, ...rest } = call;
  return `${f}(${Object.values(rest).map(brief).join(", ")})`;
}

/** An operation by name, with its arguments. */
export type Call = { readonly f: string; readonly [argument: string]: Value };

/**
 * Reads an operation as a call. `{ f: "write", value: 1 }` is one, and `"dequeue"` is short for `{ f: "dequeue" }`.
 * Null for anything else.
 */
export function callOf(operation: Value): Call | null {
  if (typeof operation === "string") return { f: operation };
  if (typeof operation !== "object" || operation === null || !("f" in operation)) return null;
  return typeof operation.f === "string" ? (operation as Call) : null;
}

/** A value on one line of at most 60 characters. */
export const brief = (value: Value): string => shortened(JSON.stringify(value));

/** A text, cut to at most 60 characters. */
export const shortened = (text: string): string => (text.length <= 60 ? text : `${text.slice(0, 59)}…`);

/** Refuses an unknown part of a specification. A misspelled `partition`, for example, would change the verdict. */
export function checkSpecification(specification: AnySpecification): void {
  checkedOptions<AnySpecification & { operations?: object }>("A specification", specification, {
    initial: "any",
    step: "function",
    describe: "function",
    partition: "function",
    isRead: "function",
    access: "function",
    revealed: "function",
    operations: "object",
  });
}
