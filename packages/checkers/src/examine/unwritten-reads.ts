/** Reads of values that nobody writes. One pass finds them, however hard the search for an order is. */
import type { Value } from "@lightcone/simulation";
import { canonicalText } from "@lightcone/simulation/parts";
import type { Operation } from "../history/operation.ts";
import type { ModelName } from "../specifications/models.ts";
import { brief } from "../specifications/specification.ts";
import { fieldOf, nameOf } from "./task.ts";

/** A sentence about the first such read of a register; null if there is none. An undefined `initial` may be any value. */
export function unwrittenRead(
  model: ModelName,
  operations: readonly Operation[],
  initial: Value | undefined,
): string | null {
  if (!["register", "cas-register", "key-value"].includes(model)) return null;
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
    return `Client ${client} found ${brief(seen)}, which neither a write nor the initial value explains.${typeHint(seen, written)}`;
  }
  return null;
}

const isRead = (operation: Operation) => ["read", "get"].includes(nameOf(operation));

function typeHint(seen: Value, written: ReadonlySet<string>): string {
  if (typeof seen !== "string" && typeof seen !== "number") return "";
  const other = typeof seen === "string" ? Number(seen) : String(seen);
  return String(other) === String(seen) && written.has(canonicalText(other))
    ? ` A client wrote ${brief(other)}, but a number and a text differ: record both with the same type.`
    : "";
}
