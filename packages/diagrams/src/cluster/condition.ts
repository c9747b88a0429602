import { pauseMsIn } from "@lightcone/base";
import type { Execution } from "@lightcone/simulation";

export type Condition = "not started" | "up" | "paused" | "crashed";

/** The condition at a time of the node whose latest event is `lastEvent`. */
export function conditionAt(execution: Execution, lastEvent: number | null, micros: number): Condition {
  if (lastEvent === null) return "not started";
  const { kind } = execution.events[lastEvent]!;
  if (kind === "crash") return "crashed";
  return kind === "pause" && micros < endOfPause(execution, lastEvent) ? "paused" : "up";
}

/** The end of a pause is not an event, so it follows from the fault. Pauses can overlap. */
export function endOfPause({ events, faults = [] }: Execution, pause: number): number {
  const ends = faults
    .filter(({ event }) => event <= pause && events[event]!.node === events[pause]!.node)
    .flatMap(({ words, at }) => {
      const ms = pauseMsIn(words);
      return ms === undefined ? [] : at + ms * 1_000;
    });
  return ends.length === 0 ? Infinity : Math.max(...ends);
}
