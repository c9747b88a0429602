// @ts-expect-error The package has no types.
import { deserialize, serialize } from "@ungap/structured-clone";

/** The package fills the holes of arrays, such as a log's empty slots. So it gets only values that contain no others. */
export function structuredClone(original: unknown): unknown {
  const copies = new Map<unknown, unknown>();
  function remember<Copy>(value: unknown, copy: Copy): Copy {
    copies.set(value, copy);
    return copy;
  }
  function withFields(source: object, copy: Record<string, unknown>) {
    for (const [key, field] of Object.entries(source)) {
      const value = clone(field);
      if (key in copy) Object.defineProperty(copy, key, { ...ordinary, value });
      else copy[key] = value;
    }
    return copy;
  }
  function clone(value: unknown): unknown {
    if (value === null || !["object", "function", "symbol"].includes(typeof value)) return value;
    if (copies.has(value)) return copies.get(value);
    if (value instanceof Map) {
      const copy = remember(value, new Map());
      for (const [key, entry] of value) copy.set(clone(key), clone(entry));
      return copy;
    }
    if (value instanceof Set) {
      const copy = remember(value, new Set());
      for (const member of value) copy.add(clone(member));
      return copy;
    }
    if (Array.isArray(value) || Object.prototype.toString.call(value) === "[object Object]") {
      const empty = Array.isArray(value) ? Object.assign([], { length: value.length }) : {};
      return withFields(value as object, remember(value, empty));
    }
    return remember(value, deserialize(serialize(value)));
  }
  return clone(original);
}

/** An assignment would not create a field with an inherited name, such as `__proto__`. */
const ordinary = { writable: true, enumerable: true, configurable: true };
