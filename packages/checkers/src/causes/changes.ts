import { areEqual } from "@lightcone/histories";
import type { Execution, Value } from "@lightcone/simulation";
import { isRecord } from "@lightcone/simulation/parts";

/** A changed part of a state, such as `log[3]`. Undefined means that the part is missing. */
export type Change = { readonly path: string; readonly before: Part; readonly after: Part };
type Part = Value | undefined;

/** The parts of its node's state that an event changed, two levels deep. */
export function changesOf({ events, states }: Execution, event: number): Change[] {
  const { before, after } = events[event]!;
  return before === null || before === after ? [] : differences("", states[before], states[after], 2);
}

/** The changes one level deeper. Null unless the part is a list or a record both before and after. */
export function splitChange({ path, before, after }: Change): Change[] | null {
  const parts = differences(path, before, after, 1);
  return parts[0]?.path === path ? null : parts;
}

function differences(path: string, before: Part, after: Part, depth: number): Change[] {
  if (before === after) return [];
  const areLists = Array.isArray(before) && Array.isArray(after);
  if (depth > 0 && (areLists || (isRecord(before) && isRecord(after)))) {
    const old = before as Record<string, Value>;
    const now = after as Record<string, Value>;
    const pathTo = (key: string) => (areLists ? `${path}[${key}]` : path === "" ? key : `${path}.${key}`);
    return Object.keys({ ...old, ...now }).flatMap((key) =>
      differences(pathTo(key), old[key], now[key], depth - 1),
    );
  }
  const isEqual = before !== undefined && after !== undefined && areEqual(before, after);
  return isEqual ? [] : [{ path: path || "state", before, after }];
}
