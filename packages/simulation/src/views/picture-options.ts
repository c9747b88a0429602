import type { Value } from "../trace/execution.ts";
import { check, listOf, orAbsent, orNull, record } from "../values/shape.ts";

/** A message as `PictureOptions` see it: any record with a type, also a client's request or its reply. */
export type DrawnMessage = { readonly type: string; readonly [field: string]: Value };

/** Selects messages for a label. `timeMs` is the time of sending. */
export type MessageTest = (sent: {
  readonly message: DrawnMessage;
  readonly from: string;
  readonly to: string;
  readonly timeMs: number;
}) => boolean;

/** What one picture emphasizes. Pass it to `run.drawn`, or set it as the `picture` of a protocol. */
export type PictureOptions = {
  /** Words the label of any message. Undefined keeps the protocol's label. */
  readonly label?: (message: DrawnMessage) => string | undefined;
  /** The messages whose labels are placed before all others: names of types, or tests. */
  readonly mustLabel?: readonly (string | MessageTest)[];
  /** The moment whose state appears until the reader selects an event; null for none. Default: the first violation, or the end. */
  readonly stateAtMs?: number | null;
};

export const readPictureOptions = record<PictureOptions>({
  label: orAbsent(check((value) => typeof value === "function", "a function")),
  mustLabel: orAbsent(
    listOf(
      check((value) => ["string", "function"].includes(typeof value), "the type of a message, or a function"),
    ),
  ),
  stateAtMs: orAbsent(orNull(check((value) => typeof value === "number" && value >= 0, "a time, or null"))),
});
