import type { Value } from "../trace/execution.ts";

/** The part of plain data that these keys lead to; undefined if there is none. */
export const valueAt = (value: Value | undefined, path: readonly string[]): Value | undefined =>
  path.reduce<Value | undefined>(
    (part, key) =>
      typeof part === "object" && part !== null && Object.hasOwn(part, key)
        ? (part as Record<string, Value>)[key]
        : undefined,
    value,
  );
