/**
 * Freezes values and everything that they refer to, so that no cell can change what another one sees. The methods that
 * change maps and sets throw. Getters are not called. Objects in `kept` are left alone. Some things cannot be frozen:
 * numbers in typed arrays, private fields, and variables that a function closes over.
 */
export function freezeDeeply(
  values: readonly unknown[],
  kept: Iterable<object>,
  mayFreeze: (value: object) => boolean = () => true,
): void {
  const seen = new Set<unknown>(kept);
  const waiting = [...values];
  while (waiting.length > 0) {
    const value = waiting.pop();
    const isObject = (typeof value === "object" && value !== null) || typeof value === "function";
    if (!isObject || seen.has(value) || ArrayBuffer.isView(value) || !mayFreeze(value)) continue;
    seen.add(value);
    try {
      for (const inner of contentsOf(value)) waiting.push(inner);
      Object.freeze(value);
    } catch {
      // A proxy or a module's namespace object cannot always be frozen.
    }
  }
}

/**
 * The values inside an object. For a map or set, it also replaces the methods that change it, before the object is
 * frozen.
 */
function* contentsOf(value: object): Iterable<unknown> {
  for (const key of Reflect.ownKeys(value)) yield Reflect.getOwnPropertyDescriptor(value, key)?.value;
  if (value instanceof Map) {
    yield* value.keys();
    yield* value.values();
    refuse(value, "map", ["set", "delete", "clear"]);
  }
  if (value instanceof Set) {
    yield* value;
    refuse(value, "set", ["add", "delete", "clear"]);
  }
}

function refuse(collection: object, kind: string, methods: readonly string[]): void {
  const value = () => {
    throw new TypeError(`Cannot change this ${kind}: it is read-only, because another cell made it.`);
  };
  for (const method of methods) Object.defineProperty(collection, method, { value });
}
