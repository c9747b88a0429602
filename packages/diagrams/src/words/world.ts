import type { Execution, Value } from "@lightcone/simulation";
import { isSame } from "../same.ts";
import { fieldName, inspect, isRecord } from "./inspect.ts";
import { shownState } from "./shown-facts.ts";

/** A field of a node's state before and after a step; null if the state did not have the field then. */
export type Field = {
  readonly name: string;
  readonly before: string | null;
  readonly after: string | null;
  readonly isChanged: boolean;
};

/** The maximum length of a value. */
const LIMIT = 120;

/**
 * The state of an event's node before and after it, field by field, in the order of the new state with removed fields
 * last.
 */
export function fieldsAround({ events, states }: Execution, event: number): Field[] {
  const step = events[event];
  if (step === undefined) return [];
  return fieldsBetween(step.before === null ? undefined : states[step.before], states[step.after]);
}

/** Compares two states field by field, in the order of the second. Undefined means that there is no state. */
export function fieldsBetween(before: Value | undefined, after: Value | undefined): Field[] {
  const old = entriesOf(shownState(before));
  const fresh = entriesOf(shownState(after));
  return [...new Set([...fresh.keys(), ...old.keys()])].map((key) => {
    const was = old.get(key);
    const is = fresh.get(key);
    return { name: fieldName(key), before: text(was), after: text(is), isChanged: !isSame(was, is) };
  });
}

/** A state that is not a record is shown as the field `state`. */
const entriesOf = (state: Value | undefined): ReadonlyMap<string, Value> =>
  new Map(isRecord(state) ? Object.entries(state) : state === undefined ? [] : [["state", state]]);

const text = (value: Value | undefined): string | null =>
  value === undefined ? null : inspect(value, LIMIT);
