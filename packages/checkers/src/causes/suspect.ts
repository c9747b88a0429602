/**
 * Guesses which other request bears on an answer, so that its events can be listed among the causes if no verdict
 * names a conflict. An execution has no specification, so no sentence may call this guess a conflict.
 */
import { itemsOf } from "@lightcone/histories";
import type { Value } from "@lightcone/simulation";
import { type Call, isBefore, valueRead, valueWritten } from "../shrink/anomalies/calls.ts";

/** Finds the request in registers, and in lists, sets and texts that only grow. */
export function suspectOf(wrong: Call, calls: readonly Call[]): Call | undefined {
  const others = calls.filter((call) => call !== wrong && call.key === wrong.key && call.begun < wrong.ended);
  const hasOnly = (...names: string[]) => others.every((call) => isRead(call) || names.includes(call.f));
  if (isRead(wrong) && hasOnly("write", "put", "cas")) return inRegister(wrong, others);
  return hasOnly("append", "add", "put") ? inCollection(wrong, others) : undefined;
}

export const isRead = ({ f }: Call): boolean => f === "read" || f === "get";

export const valueOf = ({ arguments: named }: Call): Value => named["value"] ?? named["to"] ?? null;

function inRegister(read: Call, others: readonly Call[]): Call | undefined {
  const value = valueRead(read);
  const sources = others.filter((call) => valueWritten(call) === value);
  const possible = sources.filter(({ outcome }) => outcome !== "fail");
  if (sources.length > 0 && possible.length === 0) return sources.at(-1);
  return others.findLast(
    (call) =>
      call.outcome === "ok" &&
      isBefore(call, read) &&
      (valueWritten(call) ?? valueRead(call) ?? value) !== value &&
      possible.every((source) => isBefore(source, call)),
  );
}

function inCollection(wrong: Call, others: readonly Call[]): Call | undefined {
  const items = itemsOf(wrong.result);
  if (items === undefined) return undefined;
  const writes = [...others, wrong].filter((call) => !isRead(call));
  for (const [place, item] of items.entries()) {
    const [write, ...more] = writes.filter((call) => valueOf(call) === item);
    if (!write || more.length > 0) continue;
    if (write.outcome === "fail" || items.indexOf(item) !== place) return write;
  }
  if (writes.some(({ f }) => f === "put")) return undefined;
  return writes.findLast(
    (call) =>
      call.outcome === "ok" &&
      isBefore(call, wrong) &&
      isTraceable(valueOf(call), wrong.result) &&
      !items.includes(valueOf(call)),
  );
}

/** Whether a value would be one of the items of a result that contains it. */
export const isTraceable = (value: Value, result: Value): boolean =>
  typeof result === "string" ? itemsOf(value)?.length === 1 : typeof value !== "object";
