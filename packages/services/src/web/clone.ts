import { platform } from "./platform.ts";

const engineClone = (value: unknown, options?: object): unknown =>
  Reflect.apply(Reflect.get(globalThis, "structuredClone") as () => unknown, globalThis, [value, options]);

/** The engine does not know simulated dates, so this function copies them and the containers around them. */
export function structuredClone<Value>(
  value: Value,
  options?: { readonly transfer?: readonly object[] },
): Value {
  const copy = copyOf(value, new Map());
  if (options?.transfer !== undefined) engineClone(null, options);
  return copy as Value;
}

function copyOf(value: unknown, copies: Map<unknown, unknown>): unknown {
  if (Object(value) !== value && typeof value !== "symbol") return value;
  if (copies.has(value)) return copies.get(value);
  const remembered = <Copy>(copy: Copy) => {
    copies.set(value, copy);
    return copy;
  };
  if (value instanceof Map) {
    const map = remembered(new Map());
    for (const [key, item] of value) map.set(copyOf(key, copies), copyOf(item, copies));
    return map;
  }
  if (value instanceof Set) {
    const set = remembered(new Set());
    for (const item of value) set.add(copyOf(item, copies));
    return set;
  }
  const tag = Object.prototype.toString.call(value);
  if (tag === "[object Date]") return remembered(new (platform().Date)(Number(value)));
  if (tag !== "[object Object]" && tag !== "[object Array]") return remembered(engineClone(value));
  const object = remembered(Array.isArray(value) ? Array(value.length) : {});
  for (const [key, item] of Object.entries(value as object))
    Object.defineProperty(object, key, {
      value: copyOf(item, copies),
      writable: true,
      enumerable: true,
      configurable: true,
    });
  return object;
}
