/** The stored results of a protocol's `view`, `label` and `picture`. Equal parts of views are stored once. */
import { count, listOf, orAbsent, orNull, record, refuse, type Shape, text } from "../values/shape.ts";
import { readPart } from "./read-view.ts";
import type { ViewPart } from "./state-view.ts";

type NamedPart = readonly [name: string, part: ViewPart];

/** How the states and messages of an execution look. */
export type Appearance = {
  readonly views?: {
    readonly parts: readonly NamedPart[];
    /** For each event that changes its node's view: the event, followed by the view's indices in `parts`. */
    readonly changes: readonly (readonly number[])[];
  };
  /** The label of each of the execution's `messages`; null for the usual one. */
  readonly labels?: readonly (string | null)[];
  /** The envelopes whose labels are placed first. */
  readonly mustLabel?: readonly number[];
  /** The event whose state appears until the reader selects one; null for none. */
  readonly stateAt?: number | null;
  /** Why some of this is missing, in sentences. */
  readonly mistakes?: readonly string[];
};

const namedPart: Shape<NamedPart> = (value, where) =>
  Array.isArray(value) && typeof value[0] === "string"
    ? [value[0], readPart(value[0], value[1], where)]
    : refuse(value, where, "a name and a part of a view");

export const readAppearance = record<Appearance>({
  views: orAbsent(record({ parts: listOf(namedPart), changes: listOf(listOf(count)) })),
  labels: orAbsent(listOf(orNull(text))),
  mustLabel: orAbsent(listOf(count)),
  stateAt: orAbsent(orNull(count)),
  mistakes: orAbsent(listOf(text)),
});

/** Whether data is an appearance that refers only to its own parts and to this number of events. */
export function isAppearance(data: unknown, events: number): boolean {
  try {
    const { views: { parts = [], changes = [] } = {}, stateAt } = readAppearance(data, "appearance");
    return (
      (stateAt ?? -1) < events &&
      changes.every(([event = events, ...own]) => event < events && own.every((part) => part < parts.length))
    );
  } catch {
    return false;
  }
}
