import type { Position } from "../model/ir.ts";

type Locate = (path: readonly PropertyKey[]) => Position;

const positions = new WeakMap<object, Locate>();

/**
 * Remembers where a value is in its file. Some mistakes show only when all files of a course have been read, and the value itself
 * has no position, because the site gives it to the browser.
 */
export function remember(value: object, locate: Locate): void {
  positions.set(value, locate);
}

/** The position of a part of a remembered value; the beginning of the file for other values. */
export function positionOf(value: object, ...path: readonly PropertyKey[]): Position {
  return positions.get(value)?.(path) ?? { line: 1, column: 1 };
}

/** A changed copy of a value, with the same positions. */
export function withChanges<Value extends object>(value: Value, changes: Partial<Value>): Value {
  const changed = { ...value, ...changes };
  remember(changed, (path) => positionOf(value, ...path));
  return changed;
}
