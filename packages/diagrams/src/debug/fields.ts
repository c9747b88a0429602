/** Finds the events that change one field of a node's state. */
import type { Execution, Value } from "@lightcone/simulation";
import { linksOf, valueAt } from "@lightcone/simulation/parts";
import { isSame } from "../same.ts";
import { fieldName, isList } from "../words/inspect.ts";
import { factsIn, isServiceState, WAITS_FOR } from "../words/shown-facts.ts";

/** A field of a node's state. An empty path is the whole state. */
export type StateField = { readonly node: number; readonly path: readonly string[] };

type NamedPath = { readonly name: string; readonly path: readonly string[] };

/** The number of parts that are offered of one record or list: the last ones, where a log changes. */
const most = 40;

/** The fields of a state and, after all of them, their parts: `log`, `next`, `log[2]`, `next.B`. */
export function fieldsIn(state: Value | undefined): NamedPath[] {
  const facts = factsIn(state);
  const partsOf = ({ name, path }: NamedPath): NamedPath[] => {
    const value = valueAt(facts, path);
    if (typeof value !== "object" || value === null) return [];
    const named = (key: string) =>
      isList(value) ? `${name}[${key}]` : `${name && `${name}.`}${fieldName(key)}`;
    return Object.keys(value)
      .slice(-most)
      .map((key) => ({ name: named(key), path: [...path, key] }));
  };
  const fields = partsOf({ name: "", path: [] });
  const waiting = isServiceState(state) ? [{ name: WAITS_FOR, path: ["waitsFor"] }] : [];
  return [{ name: "state", path: [] }, ...fields, ...waiting, ...fields.flatMap(partsOf)];
}

/** The nearest event before or after `from` that changes the field or gives it its first value; null if there is none. */
export function changeOf(
  execution: Execution,
  { node, path }: StateField,
  from: number,
  way: 1 | -1,
): number | null {
  const { events, states, carried = 0 } = execution;
  const isIt = (event: number) => {
    const { before, after } = events[event]!;
    if ((event - from) * way <= 0 || event < carried || before === after) return false;
    return !isSame(valueAt(states[before ?? -1], path), valueAt(states[after], path));
  };
  const own = linksOf(execution).byNode[node] ?? [];
  return (way === 1 ? own.find(isIt) : own.findLast(isIt)) ?? null;
}
