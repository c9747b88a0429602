import type { Execution } from "@lightcone/simulation";
import { trimmed } from "./duration.ts";
import { nodeName } from "./message.ts";
import { WAITS_FOR } from "./shown-facts.ts";
import { stateChange } from "./state-change.ts";
import { broken, describeCause, sends, timersSet } from "./step-words.ts";

/** An execution as a table with one row per event, for readers who prefer or need text. */
export type Table = {
  readonly columns: readonly string[];
  readonly rows: readonly { readonly event: number; readonly cells: readonly string[] }[];
};

/** The table of an execution, or of `count` of its events starting at `from`. Times are exact, in milliseconds. */
export function table(
  execution: Execution,
  { from = 0, count = Infinity }: { readonly from?: number; readonly count?: number } = {},
): Table {
  return {
    columns: ["Time (ms)", "Node", "What happened", "What it did", "State"],
    rows: execution.events.slice(from, from + count).map((step, place) => {
      const event = from + place;
      return {
        event,
        cells: [
          trimmed(step.at / 1_000, 3),
          nodeName(execution, step.node),
          describeCause(execution, event),
          [...sends(execution, event), ...timersSet(execution, event)].join("; "),
          [
            ...changesText(execution, event),
            ...broken(execution, event).map((property) => `breaks “${property}”`),
          ].join("; "),
        ],
      };
    }),
  };
}

function changesText(execution: Execution, event: number): string[] {
  return stateChange(execution, event).map(({ field, before, after }) => {
    if (before === null) return `${field}: ${after}`;
    return `${field}: ${before} → ${after ?? (field === WAITS_FOR ? "nobody" : "gone")}`;
  });
}
