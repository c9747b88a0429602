/** Reads of values that nobody writes. One pass finds them, however hard the search for an order is. */
import type { Value } from "@lightcone/simulation";
import { canonicalText } from "@lightcone/simulation/parts";
import type { Operation } from "../history/operation.ts";
import type { ModelName } from "../specifications/models.ts";
import { brief } from "../specifications/specification.ts";
import type { Key } from "./check-key.ts";
import { byKey, fieldOf, isReadStep, nameOf, stepsIn } from "./task.ts";

/** With a hint about types, the text says more than the evidence of a search does. */
type UnwrittenRead = { readonly text: string; readonly hasTypeHint: boolean };

/** The first such read; null if there is none. `state` is the state from which the search began. */
export function unwrittenRead(
  model: ModelName,
  { operations, initial }: Key,
  state: Value,
): UnwrittenRead | null {
  if (["register", "cas-register", "key-value"].includes(model))
    return inRegister(model, operations, initial);
  if (["stack", "log", "set"].includes(model)) return inCollection(operations, state as readonly Value[]);
  if (model !== "multi-register") return null;
  const registers = [...byKey(operations.flatMap(stepsAsOperations), true).values()];
  return registers.flatMap((steps) => inRegister(model, steps, undefined) ?? [])[0] ?? null;
}

const stepsAsOperations = (whole: Operation): Operation[] =>
  stepsIn(whole.result ?? fieldOf(whole, "value")).flatMap((step) => {
    const f = isReadStep(step) ? "read" : "write";
    const [, key = null, value = null] = step;
    return f === "read" && value === null ? [] : { ...whole, operation: { f, key, value }, result: value };
  });

function inCollection(operations: readonly Operation[], initial: readonly Value[]): UnwrittenRead | null {
  const values = operations.map((operation) => fieldOf(operation, "value") ?? null);
  const written = new Set([null, ...initial, ...values].map(canonicalText));
  for (const operation of operations) {
    const { client, result } = operation;
    const items = isRead(operation) && Array.isArray(result) ? (result as readonly Value[]) : [];
    const seen = (nameOf(operation) === "pop" ? [result] : items).find(
      (item) => !written.has(canonicalText(item)),
    );
    if (seen !== undefined) return describeRead(client, seen, written);
  }
  return null;
}

/** An undefined `initial` may be any value. */
function inRegister(
  model: ModelName,
  operations: readonly Operation[],
  initial: Value | undefined,
): UnwrittenRead | null {
  if (operations.some((operation) => nameOf(operation) === "append")) return null;
  const textOf = (value: Value) => canonicalText(model === "key-value" ? (value ?? "") : value);
  const written = new Set<string>();
  let overwritten = Infinity;
  for (const operation of operations) {
    if (isRead(operation)) continue;
    const name = nameOf(operation);
    written.add(
      textOf(name === "delete" ? null : (fieldOf(operation, name === "cas" ? "to" : "value") ?? null)),
    );
    if (name !== "cas" || operation.result === true)
      overwritten = Math.min(overwritten, operation.returned ?? Infinity);
  }
  for (const operation of operations) {
    const { client, invoked, returned, result } = operation;
    const seen = isRead(operation)
      ? result
      : nameOf(operation) === "cas" && result === true
        ? fieldOf(operation, "from")
        : undefined;
    if (returned === null || seen === undefined || written.has(textOf(seen))) continue;
    if (invoked < overwritten && (initial === undefined || textOf(initial) === textOf(seen))) continue;
    return describeRead(client, seen, written);
  }
  return null;
}

function describeRead(client: string, seen: Value, written: ReadonlySet<string>): UnwrittenRead {
  const hint = typeHint(seen, written);
  return {
    text: `Client ${client} found ${brief(seen)}, which no client writes and which cannot be left from the initial state.${hint}`,
    hasTypeHint: hint !== "",
  };
}

const isRead = (operation: Operation) => ["read", "get"].includes(nameOf(operation));

function typeHint(seen: Value, written: ReadonlySet<string>): string {
  if (typeof seen !== "string" && typeof seen !== "number") return "";
  const other = typeof seen === "string" ? Number(seen) : String(seen);
  return String(other) === String(seen) && written.has(canonicalText(other))
    ? ` A client wrote ${brief(other)}, but a number and a text differ: record both with the same type.`
    : "";
}
