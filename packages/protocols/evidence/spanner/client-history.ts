/** Judges the clients' results by their history, and by the versions in the stores at the end of a run. */
import type { HistoryEvent, NodeView } from "@lightcone/simulation";
import { type Operation, readsOf, type Result, writesOf } from "../../src/spanner/client.ts";
import type { State, Values } from "../../src/spanner/state.ts";
import { valuesAt } from "../../src/spanner/store.ts";
import { justBefore } from "../../src/spanner/true-time.ts";

export const strictSerializability =
  "strict serializability: clients see transactions in one order, which agrees with real time";
export const exactReads = "a read at time t sees exactly what was committed up to t";

/**
 * All keys as one object, with each transaction as one operation. If the history of this object is linearizable, the transactions
 * are strictly serializable: there is one order of them that agrees with real time.
 */
export const database = {
  initial: {} as Values,
  step(state: Values, operation: Operation): { readonly state: Values; readonly result: Values } {
    const result = Object.fromEntries(readsOf(operation).map((key) => [key, state[key] ?? null]));
    return { state: { ...state, ...writesOf(operation, result) }, result };
  },
};

/** The history of that object: without timestamps, which the clients do not need. */
export const asSeen = (history: readonly HistoryEvent[]): readonly HistoryEvent[] =>
  history.map((event) =>
    event.kind === "ok" ? { ...event, result: (event.result as Result).values as never } : event,
  );

/** Whether each read at time t saw exactly the commits up to t. A transaction reads just before it writes. */
export function sawExactly(history: readonly HistoryEvent[], nodes: readonly NodeView<State>[]): boolean {
  const versions = Object.assign(
    {},
    ...nodes
      .map(({ state }) => state)
      .sort((a, b) => a.store.applied - b.store.applied)
      .map(({ store }) => store.versions),
  );
  return history.every(({ kind, operation, result }) => {
    if (kind !== "ok") return true;
    const { atMs, values } = result as unknown as Result;
    const asked = operation as unknown as Operation;
    const there = valuesAt({ versions }, readsOf(asked), asked.f === "read" ? atMs : justBefore(atMs));
    return Object.entries(there).every(([key, value]) => values[key] === value);
  });
}

/** The same, from the history alone. A transaction without an answer may have written at any time, so its keys are not judged. */
export function sawInHistory(history: readonly HistoryEvent[]): boolean {
  const done = history.flatMap(({ kind, operation, result }) => {
    if (kind !== "ok") return [];
    const asked = operation as unknown as Operation;
    return [{ asked, ...(result as unknown as Result) }];
  });
  const ended = new Set(history.filter(({ kind }) => kind !== "invoke").map(({ id }) => id));
  const unanswered = history
    .filter(({ id }) => !ended.has(id))
    .flatMap(({ operation }) => Object.keys(writesOf(operation as unknown as Operation, {})));
  const writes = done.map(({ asked, atMs, values }) => ({ atMs, values: writesOf(asked, values) }));
  return done.every(({ asked, atMs, values }) =>
    readsOf(asked).every((key) => {
      if (unanswered.includes(key)) return true;
      const isSeen = (write: (typeof writes)[number]) =>
        key in write.values && (asked.f === "read" ? write.atMs <= atMs : write.atMs < atMs);
      const last = writes
        .filter(isSeen)
        .reduce((a, b) => (b.atMs > a.atMs ? b : a), { atMs: -1, values: {} });
      return ((last.values as Values)[key] ?? null) === values[key];
    }),
  );
}
