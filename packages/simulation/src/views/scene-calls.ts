/** Finds the events of the clients' operations. */
import type { NodeId } from "../protocol/protocol.ts";
import type { Execution, Value } from "../trace/execution.ts";
import type { HistoryEvent } from "../trace/history.ts";
import { isRecord } from "../values/is-record.ts";
import type { Fields } from "./caption-event.ts";

/** A client's request in a scene. */
export type SceneCall<Operation = Fields> = {
  readonly id: string;
  readonly client: NodeId;
  readonly operation: Operation;
  /** "pending" when a server receives it. It ends as "ok", as "fail" if it is refused, or as "info" if the outcome is unknown. */
  readonly outcome: "pending" | "ok" | "fail" | "info";
  readonly result: Value;
};

/** The calls by the events at which they reach a server or end. */
export function callsIn(execution: Execution, history: readonly HistoryEvent[]): Map<number, SceneCall> {
  const calls = new Map<number, SceneCall>();
  if (history.length === 0) return calls;
  const { events, envelopes, messages, nodes } = execution;
  const invoked = new Map<string, SceneCall>();
  const eventOf = eventFinder(execution);
  for (const entry of history) {
    const { kind, id, client, result } = entry;
    const call = { id, client, operation: entry.operation as Fields, result };
    if (kind === "invoke") invoked.set(`${client} ${id}`, { ...call, outcome: "pending" });
    else calls.set(eventOf(entry) ?? -1, { ...call, outcome: kind });
  }
  for (const [event, { envelope = -1 }] of events.entries()) {
    const received = envelopes[envelope];
    const message = messages[received?.message ?? -1];
    if (!isRecord(message) || message["type"] !== "Request") continue;
    const call = invoked.get(`${nodes[received!.from]} ${String(message["id"])}`);
    if (call !== undefined) calls.set(event, call);
  }
  return calls;
}

/** Returns a function that finds the event at which a client's operation ended. */
export function eventFinder({ events, envelopes, messages, nodes }: Execution) {
  const byTime = Map.groupBy([...events.keys()], (event) => events[event]!.at);
  return ({ client, id, at }: HistoryEvent): number | undefined => {
    const then = byTime.get(at)?.filter((event) => nodes[events[event]!.node] === client) ?? [];
    const hasId = (event: number) => {
      const { envelope = -1, timer } = events[event]!;
      const message = messages[envelopes[envelope]?.message ?? -1];
      return isRecord(message) ? message["id"] === id : timer?.endsWith(` ${id}`);
    };
    return then.find(hasId) ?? then.at(-1);
  };
}
