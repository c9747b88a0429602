/** The history of ZooKeeper's clients, in the form that a checker needs. */
import type { HistoryEvent } from "@lightcone/simulation";
import type { Zxid } from "../zab/index.ts";

export type History = readonly HistoryEvent[];
export const isEvent = ({ operation }: HistoryEvent): boolean =>
  (operation as { readonly f: string }).f === "event";

/** The history for a specification: without events, and without the zxids in answers. */
export const asked = (history: History): History =>
  history
    .filter((event) => !isEvent(event))
    .map((event) => {
      if (event.kind !== "ok") return event;
      const { zxid: _, ...answer } = event.result as unknown as { readonly zxid: Zxid };
      return { ...event, result: answer } as unknown as HistoryEvent;
    });

/**
 * Merges operations that were requested at once into one, which begins with the first and ends with the last.
 *
 * @example
 * const _program = script({ operations: 2, operation: (n) => ({ f: "set", path: "/x", data: n }) });
 * const { history } = simulate(zookeeper({ znodes: { "/x": 0 } }), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous({ medianMs: 5 }), links: links({ fifo: true }) }),
 *   workload: sessions({ clients: 2, program: _program }),
 *   until: { timeMs: 2_000 },
 * });
 * asOne(history);
 */
export const asOne = (history: History): History => {
  const group = ({ id }: HistoryEvent) => id.split(".")[0]!;
  const part = ({ id }: HistoryEvent) => id.split(".")[1];
  const lastOf = (event: HistoryEvent) =>
    history.findLast((other) => other.kind === "invoke" && group(other) === group(event))!;
  return asked(history).flatMap((event) => {
    const last = lastOf(event);
    const isShown = event.kind === "invoke" ? (part(event) ?? "1") === "1" : event.id === last.id;
    return isShown ? [{ ...event, id: group(event), operation: last.operation }] : [];
  });
};
