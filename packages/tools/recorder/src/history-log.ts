/** Collects what clients see as a history. */
import type { HistoryEvent, Value } from "@lightcone/simulation";

/** How an operation ended. With `fail` and `info`, the result is the error. */
export type Ending = { readonly kind: "ok" | "fail" | "info"; readonly result: Value };

/** A history that grows. Its times are microseconds since it was opened, on the monotonic clock. */
export type HistoryLog = {
  readonly events: readonly HistoryEvent[];
  nowMs(): number;
  /** Call it before the request is sent. Call the returned function after the answer has arrived. */
  invoke(client: string, operation: Value): (ending: Ending) => void;
};

/** Starts an empty history. */
export function openLog(): HistoryLog {
  const events: HistoryEvent[] = [];
  const start = performance.now();
  const nowMs = () => performance.now() - start;
  let count = 0;
  return {
    events,
    nowMs,
    invoke(client, operation) {
      const id = String(++count);
      const add = (kind: HistoryEvent["kind"], result: Value) =>
        void events.push({ kind, client, id, operation, result, at: Math.round(nowMs() * 1_000) });
      add("invoke", null);
      return ({ kind, result }) => add(kind, result);
    },
  };
}

/**
 * An operation that ends as `info` may still be running, and a client does one operation at a time. So the client
 * continues under a new name, as in Jepsen: A1, then A1.1, A1.2 and so on.
 */
export function renameAfterInfo(events: readonly HistoryEvent[]): readonly HistoryEvent[] {
  const unknowns = new Map<string, number>();
  return events.map((event) => {
    const count = unknowns.get(event.client) ?? 0;
    if (event.kind === "info") unknowns.set(event.client, count + 1);
    return count === 0 ? event : { ...event, client: `${event.client}.${count}` };
  });
}
