import type { Realm } from "./realm/realm.ts";
import { findErrorFrame, findInnermostFrame, toSourceUrl } from "./stack.ts";

/** Runs a cell with a value for each of its parameters. Throws what the cell throws. */
export type Body = (
  ...values: readonly unknown[]
) => readonly [value: unknown, names: Readonly<Record<string, unknown>>];

/** Makes a function in strict mode from statements. Stack traces identify it by the index of its cell. */
export const compileFunction = (
  realm: Realm,
  parameters: readonly string[],
  code: string,
  place: number,
): Body =>
  new realm.Function(...parameters, `"use strict";\n${code}\n//# sourceURL=${toSourceUrl(place)}`) as Body;

const measuredLines = new WeakMap<Realm, number>();

/**
 * The number of lines that an engine counts before the first line of the code: its own wrapper and ours. It is
 * measured once, because engines differ.
 */
export function countHeaderLines(realm: Realm): number {
  const lines = measuredLines.get(realm) ?? measureLines(realm);
  measuredLines.set(realm, lines);
  return lines;
}

function measureLines(realm: Realm): number {
  try {
    compileFunction(realm, ["a"], "throw new Error();", 0)();
  } catch (error) {
    return (findErrorFrame(error, 0)?.line ?? 1) - 1;
  }
  return 0;
}

/** Whether the engine's stacks have positions in the code of cells. Those of WebKit do not. */
export function hasPositions(realm: Realm): boolean {
  try {
    compileFunction(realm, [], "null.x;", 0)();
  } catch (error) {
    const { stack, line } = error as Record<string, unknown>;
    return typeof line !== "number" || findInnermostFrame(String(stack)) !== null;
  }
  return true;
}
