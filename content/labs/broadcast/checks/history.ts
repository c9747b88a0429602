/** What the client must see. Each operation names the node that it goes to. */
import { type Failure, fails } from "lightcone/checkers/judge";
import type { HistoryEvent } from "lightcone/simulation";

export type Operation = { f: "broadcast"; value: number; at: string } | { f: "read"; at: string };
type Call = { operation: Operation; startMs: number; endMs: number; result: unknown; isOk: boolean };

/** The operations that have ended, in that order. */
export function callsIn(history: readonly HistoryEvent[]): Call[] {
  const starts = new Map<string, number>();
  return history.flatMap(({ kind, id, at, operation, result }) => {
    if (kind !== "invoke")
      return {
        operation: operation as Operation,
        startMs: starts.get(id)!,
        endMs: at / 1000,
        result,
        isOk: kind === "ok",
      };
    starts.set(id, at / 1000);
    return [];
  });
}

export const ms = (time: number) => `${Math.round(time)} ms`;

/** The first value that a read lacks, although one of the calls had confirmed it by `dueMs(confirmed)` before the read. */
export function firstMissing(calls: readonly Call[], dueMs: (confirmedMs: number) => number) {
  const confirmed = new Map<number, Call>();
  for (const call of calls.filter(({ isOk }) => isOk)) {
    const { operation, result, startMs } = call;
    const values = new Set(operation.f === "read" ? (result as number[]) : [operation.value]);
    if (operation.f === "read")
      for (const [value, earlier] of confirmed)
        if (dueMs(earlier.endMs) < startMs && !values.has(value)) {
          const reader =
            operation.at === earlier.operation.at
              ? "doesn't list"
              : `node ${operation.at} still doesn't list`;
          const says = `Node ${earlier.operation.at} ${earlier.operation.f === "read" ? "listed" : "confirmed"} the number ${value}, but ${reader} it ${ms(startMs - earlier.endMs)} later`;
          return { says, value, node: operation.at, sinceMs: earlier.endMs, readMs: startMs };
        }
    for (const value of values) if (!confirmed.has(value)) confirmed.set(value, call);
  }
  return null;
}

/** Reads list only broadcast numbers, each once, and no node takes a number back. */
export function wrongHistory(history: readonly HistoryEvent[]): Failure | null {
  const broadcast = new Set<unknown>();
  for (const { kind, result, ...event } of history) {
    const operation = event.operation as Operation;
    if (operation.f === "broadcast") broadcast.add(operation.value);
    else if (kind === "ok") {
      const flaw = flawIn(result, broadcast);
      if (flaw) return fails(`A read at ${operation.at} ${flaw.says}`, { reason: flaw.reason });
    }
  }
  const calls = callsIn(history);
  for (const node of new Set(calls.map(({ operation }) => operation.at))) {
    const missing = firstMissing(
      calls.filter(({ operation }) => operation.at === node),
      (time) => time,
    );
    if (missing) return fails(`${missing.says}.`, { reason: "forgotten" });
  }
  return null;
}

function flawIn(result: unknown, broadcast: ReadonlySet<unknown>) {
  if (!Array.isArray(result))
    return { reason: "not a list", says: `returns ${JSON.stringify(result)} instead of a list of numbers.` };
  const seen = new Set<unknown>();
  for (const value of result) {
    if (!broadcast.has(value))
      return { reason: "invented", says: `lists ${JSON.stringify(value)}, which nobody has broadcast.` };
    if (seen.has(value)) return { reason: "duplicate", says: `lists the number ${value} twice.` };
    seen.add(value);
  }
  return null;
}
