import {
  defineProperty,
  getOwnPropertyDescriptor,
  freeze,
  ownKeys,
  setPrototypeOf,
  uncurryThis,
} from "./primordials.ts";

const OriginalMap = Map;
const OriginalSet = Set;
const { hasOwn } = Object;
const { isView } = ArrayBuffer;
const isPrototypeOf = uncurryThis(Object.prototype.isPrototypeOf);
const has = uncurryThis(Set.prototype.has);
const add = uncurryThis(Set.prototype.add);
const forEachInMap = uncurryThis(Map.prototype.forEach);
const forEachInSet = uncurryThis(Set.prototype.forEach);

/**
 * Freezes values and everything that they refer to, so that no cell can change what another one sees. The methods that
 * change maps and sets throw. Getters are not called. Objects in `kept` are left alone. Some things cannot be frozen:
 * numbers in typed arrays, private fields, and variables that a function closes over.
 *
 * The function uses no method that a cell can have replaced, so it can run before the realm is restored.
 */
export function freezeDeeply(
  values: readonly unknown[],
  kept: readonly object[],
  mayFreeze: (value: object) => boolean = () => true,
): void {
  const seen = new OriginalSet<object>();
  for (let at = 0; at < kept.length; at += 1) add(seen, kept[at]);
  const waiting: object[] = [];
  setPrototypeOf(waiting, null); // a cell may have added setters to the prototype of arrays
  let count = 0;
  const visit = (value: unknown) => {
    if (isObject(value) && !has(seen, value)) waiting[count++] = value;
  };
  for (let at = 0; at < values.length; at += 1) visit(values[at]);
  while (count > 0) {
    const value = waiting[--count]!;
    if (has(seen, value) || isView(value) || !mayFreeze(value)) continue;
    add(seen, value);
    try {
      freezeOne(value, visit);
    } catch {
      // A proxy or a module's namespace object cannot always be frozen.
    }
  }
}

export const isObject = (value: unknown): value is object =>
  (typeof value === "object" && value !== null) || typeof value === "function";

/** Freezes an object, and calls `visit` with the values inside it. */
function freezeOne(object: object, visit: (value: unknown) => void): void {
  const keys = ownKeys(object);
  for (let at = 0; at < keys.length; at += 1) {
    const descriptor = getOwnPropertyDescriptor(object, keys[at]!);
    if (descriptor !== undefined && hasOwn(descriptor, "value")) visit(descriptor.value);
  }
  if (isPrototypeOf(OriginalMap.prototype, object)) {
    forEachInMap(object, (value, key) => {
      visit(key);
      visit(value);
    });
    refuse(object, "map", ["set", "delete", "clear"]);
  }
  if (isPrototypeOf(OriginalSet.prototype, object)) {
    forEachInSet(object, visit);
    refuse(object, "set", ["add", "delete", "clear"]);
  }
  freeze(object);
}

function refuse(collection: object, kind: string, methods: readonly string[]): void {
  for (let at = 0; at < methods.length; at += 1) {
    // Each method needs its own function, because a proxy belongs to one object.
    const value = () => {
      throw new TypeError(
        `Cannot change this ${kind}: it is read-only once its cell has ended. Create it inside the function that changes it.`,
      );
    };
    defineProperty(collection, methods[at]!, { __proto__: null, value } as PropertyDescriptor);
  }
}
