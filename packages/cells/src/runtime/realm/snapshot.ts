import {
  defineProperty,
  deleteProperty,
  getOwnPropertyDescriptor,
  is,
  isExtensible,
  ownKeys,
  getOwnDescriptor,
  getPrototypeOf,
  setPrototypeOf,
} from "../primordials.ts";

type Memory = {
  readonly object: object;
  readonly prototype: object | null;
  readonly wasExtensible: boolean;
  readonly keys: readonly PropertyKey[];
  /** In the order of the keys. */
  readonly properties: readonly Property[];
};

/** Every property has the same fields, so reading them is fast and never reaches `Object.prototype`. */
type Property = Readonly<Record<keyof PropertyDescriptor, unknown>> & { readonly isData: boolean };

/**
 * Remembers the current state of these objects, and returns a function that restores it: their prototypes and all
 * properties that were added, changed or removed. Objects that a cell froze stay frozen, and the function then returns
 * false, as it does for any other change that cannot be undone. It uses no method that a cell can have replaced.
 */
export function takeSnapshot(objects: readonly object[]): () => boolean {
  const read = createReader();
  const memories = objects.map((object): Memory => {
    const keys = ownKeys(object);
    const properties = keys.map((key): Property => {
      const descriptor = read(object, key)!;
      const { value, writable, get, set, enumerable, configurable } = descriptor;
      return { isData: "value" in descriptor, value, writable, get, set, enumerable, configurable };
    });
    return {
      object,
      prototype: getPrototypeOf(object),
      wasExtensible: isExtensible(object),
      keys,
      properties,
    };
  });
  return () => {
    let isComplete = true;
    for (let at = 0; at < memories.length; at += 1)
      if (!restore(memories[at]!, createReader())) isComplete = false;
    return isComplete;
  };
}

type Read = (object: object, key: PropertyKey) => PropertyDescriptor | null | undefined;

/**
 * A descriptor inherits the fields that it lacks from `Object.prototype`, to which a cell may have added them. Removing
 * its prototype prevents that, but takes most of the time, so it is done only then.
 */
function createReader(): Read {
  const plain = {};
  return "value" in plain || "writable" in plain || "get" in plain || "set" in plain
    ? getOwnDescriptor
    : getOwnPropertyDescriptor;
}

function restore({ object, prototype, wasExtensible, keys, properties }: Memory, read: Read): boolean {
  if (getPrototypeOf(object) !== prototype) setPrototypeOf(object, prototype);
  let isComplete = removeNewKeys(object, keys) && isExtensible(object) === wasExtensible;
  for (let at = 0; at < keys.length; at += 1) {
    const now = read(object, keys[at]!);
    const then = properties[at]!;
    const isSame =
      now &&
      is(now.value, then.value) &&
      now.get === then.get &&
      now.set === then.set &&
      now.writable === then.writable &&
      now.enumerable === then.enumerable &&
      now.configurable === then.configurable;
    if (!isSame && !defineProperty(object, keys[at]!, toDescriptor(then))) isComplete = false;
  }
  return isComplete;
}

/** False if a new key stays. */
function removeNewKeys(object: object, keys: readonly PropertyKey[]): boolean {
  const present = ownKeys(object);
  let same = 0;
  while (same < present.length && same < keys.length && present[same] === keys[same]) same += 1;
  if (same === present.length) return true;
  const known = { __proto__: null } as Record<PropertyKey, unknown>;
  for (let at = same; at < keys.length; at += 1) known[keys[at]!] = true;
  let isComplete = true;
  for (let at = same; at < present.length; at += 1)
    if (known[present[at]!] !== true && !deleteProperty(object, present[at]!)) isComplete = false;
  return isComplete;
}

const toDescriptor = ({ isData, value, writable, get, set, enumerable, configurable }: Property) =>
  ({
    __proto__: null,
    ...(isData ? { value, writable } : { get, set }),
    enumerable,
    configurable,
  }) as object;
