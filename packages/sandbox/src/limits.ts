/**
 * The limits for data that is sent through a port. Sizes are roughly bytes: each value counts 8, plus 1 for each
 * character of a string or key.
 */
export const limits = {
  /** The size of one message, and of all outputs of a run together. */
  size: 8_000_000,
  /** The number of outputs of a run. The runtime's own limit for the console is much lower. */
  outputs: 2_000,
  /** The depth of plain data, so that recursive functions can process it. */
  depth: 64,
} as const;

// The original functions: a cell may replace them, but must not change how its outputs are measured.
const { defineProperty, getPrototypeOf } = Reflect;
const { keys } = Object;
const { isArray } = Array;
const { isFinite } = Number;

/** A copy of plain data, and its size. */
export type Measured = { readonly copy: unknown; readonly size: number };

type Put = (object: object, key: PropertyKey, value: unknown) => void;

/** The size of plain data, which is data that JSON can represent. Infinity if `measured` returns null. */
export const sizeOf = (value: unknown): number => measure(value, () => {})?.size ?? Infinity;

/**
 * Measures and copies plain data. The copy is exactly what was measured, while a getter or a proxy could return
 * something else the next time. Returns null if the value is not plain data (a function, NaN, a hole in an array, a
 * Map, a cycle), throws when it is read, or exceeds the limits. It reads no more data than the limit allows.
 */
export const measured = (value: unknown): Measured | null => measure(value, define);

/** `put` adds a property to the copy. That takes most of the time, so `sizeOf` leaves it out. */
function measure(value: unknown, put: Put): Measured | null {
  let size = 0;

  const grow = (by: number) => {
    size += by;
    if (size > limits.size) throw refusal;
  };

  const copyOf = (value: unknown, depth: number): unknown => {
    grow(8);
    if (depth > limits.depth) throw refusal;
    if (value === null || typeof value === "boolean") return value;
    if (typeof value === "number" && isFinite(value)) return value;
    if (typeof value === "string") {
      grow(value.length);
      return value;
    }
    if (typeof value !== "object") throw refusal;
    return isArray(value)
      ? copyOfArray(value, depth + 1)
      : copyOfRecord(value as Record<string, unknown>, depth + 1);
  };

  const copyOfArray = (array: readonly unknown[], depth: number) => {
    const { length } = array;
    if (size + length > limits.size) throw refusal; // a sparse array can have a length of four billion
    const copy: unknown[] = [];
    for (let index = 0; index < length; index += 1) put(copy, index, copyOf(array[index], depth));
    return copy;
  };

  const copyOfRecord = (record: Readonly<Record<string, unknown>>, depth: number) => {
    const prototype: unknown = getPrototypeOf(record);
    if (prototype !== Object.prototype && prototype !== null) throw refusal;
    const copy = {};
    const names = keys(record);
    for (let index = 0; index < names.length; index += 1) {
      const name = names[index]!;
      grow(name.length);
      put(copy, name, copyOf(record[name], depth));
    }
    return copy;
  };

  try {
    return { copy: copyOf(value, 0), size };
  } catch {
    return null;
  }
}

/**
 * Thrown if a value is not plain data or is too large. An `Error` would take a stack trace while the worker starts, for which
 * V8 may parse the whole program three more times.
 */
const refusal = Symbol("This is not plain data, or it is too large.");

/** Defines an own property, even if a cell has added setters to prototypes. */
const define: Put = (object, key, value) =>
  defineProperty(object, key, {
    __proto__: null,
    value,
    writable: true,
    enumerable: true,
    configurable: true,
  } as PropertyDescriptor);
