/** Guarantees to clients that no server can check alone. They are checked on the clients' history. */
import type { HistoryEvent } from "@lightcone/simulation";
import type { KeyValue, Operation, Result } from "../../src/etcd/operations.ts";

type Told = { readonly client: string; readonly operation: Operation; readonly result: Result };
type Timed = Told & { readonly askedAt: number; readonly toldAt: number };

/** The answered requests, in the order of their answers; times in milliseconds. */
function answered(history: readonly HistoryEvent[]): readonly Timed[] {
  const askedAt = new Map(history.filter(({ kind }) => kind === "invoke").map(({ id, at }) => [id, at]));
  return history
    .filter(({ kind }) => kind === "ok")
    .map((event) => ({
      ...(event as unknown as Told),
      askedAt: askedAt.get(event.id)! / 1_000,
      toldAt: event.at / 1_000,
    }));
}

/** Whether each answer to a watch contains every revision from the requested one to the store's latest, in order. */
export const missedNothing = (history: readonly HistoryEvent[]): boolean =>
  answered(history).every(({ operation, result }) => {
    if (operation.f !== "watch" || "error" in result) return true;
    const revisions = (result["changes"] as unknown as readonly KeyValue[]).map(
      ({ modRevision }) => modRevision,
    );
    const expected = Array.from(
      { length: result.revision - operation.from + 1 },
      (_, i) => operation.from + i,
    );
    return [...new Set(revisions)].join() === expected.join();
  });

/** Whether no client that had kept a lease alive found it expired within `ttlMs` of that request. */
export function leaseLasted(history: readonly HistoryEvent[], ttlMs: number): boolean {
  const asked = answered(history).filter(({ operation }) => operation.f === "keep alive");
  const gone = asked.filter(({ result }) => "error" in result);
  const alive = asked.filter(({ result }) => !("error" in result));
  return gone.every(({ toldAt }) =>
    alive.every(({ askedAt, toldAt: heardAt }) => heardAt > toldAt || toldAt >= askedAt + ttlMs),
  );
}
