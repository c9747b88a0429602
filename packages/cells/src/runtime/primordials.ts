/**
 * Built-in functions as they were before any cell ran. Code that runs during a cell (the console, `show`, `inspect`)
 * uses these instead of methods, and avoids iterators and spread. A cell may have replaced all of them, but must not
 * break the report of what it did.
 */

export const {
  apply,
  defineProperty,
  deleteProperty,
  getOwnPropertyDescriptor,
  getPrototypeOf,
  isExtensible,
  ownKeys,
  setPrototypeOf,
} = Reflect;
export const { isArray } = Array;
export const { freeze, is, values: getValues } = Object;

type Method = (this: never, ...rest: never[]) => unknown;

/** Turns a method into a function whose first parameter is the object. */
export const uncurryThis =
  <M extends Method>(method: M) =>
  (self: unknown, ...rest: Parameters<M>): ReturnType<M> =>
    apply(method, self, rest) as ReturnType<M>;

/** A property's getter as a function of the object. It throws for an object of another kind. */
export const uncurryGetter = <Result>(prototype: object, key: PropertyKey): ((self: unknown) => Result) =>
  uncurryThis(getOwnPropertyDescriptor(prototype, key)!.get as (this: never) => Result);

export const slice: (text: string, start: number, end?: number) => string = uncurryThis(
  String.prototype.slice,
);
export const charCodeAt: (text: string, at: number) => number = uncurryThis(String.prototype.charCodeAt);

/** Appends to an array, even if a cell has added setters to its prototype. */
export function append<Item>(array: Item[], item: Item): void {
  defineProperty(array, array.length, createDataDescriptor(item));
}

/**
 * The descriptor of an ordinary property. It has no prototype, because a cell may have added properties to
 * `Object.prototype`.
 */
export const createDataDescriptor = (value: unknown): PropertyDescriptor =>
  ({ __proto__: null, value, writable: true, enumerable: true, configurable: true }) as PropertyDescriptor;

/** The descriptor of an own property, without a prototype, or null. May run code of a proxy. */
export function getOwnDescriptor(object: object, key: PropertyKey): PropertyDescriptor | null {
  const descriptor = getOwnPropertyDescriptor(object, key);
  if (descriptor === undefined) return null;
  setPrototypeOf(descriptor, null);
  return descriptor;
}

/** A getter that has replaced an ordinary property of a built-in object has the property's value under this key. */
export const originalValueKey = Symbol();

/** The value of an own or inherited property; undefined if it has a getter. */
export function getDataProperty(object: object, key: PropertyKey): unknown {
  let at: object | null = object;
  for (let steps = 0; at !== null && steps < 100; steps += 1) {
    const descriptor = getOwnDescriptor(at, key);
    if (descriptor !== null)
      return descriptor.get ? getOwnDescriptor(descriptor.get, originalValueKey)?.value : descriptor.value;
    at = getPrototypeOf(at);
  }
  return undefined;
}
