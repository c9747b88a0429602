/**
 * Built-in functions as they were before any cell ran. Code that runs during a cell (the console, `show`, `inspect`)
 * uses these instead of methods, and avoids iterators and spread. A cell may have replaced all of them, but must not
 * break the report of what it did.
 */

export const {
  apply,
  defineProperty,
  deleteProperty,
  getOwnPropertyDescriptor: descriptorOf,
  getPrototypeOf: prototypeOf,
  isExtensible,
  ownKeys,
  setPrototypeOf,
} = Reflect;
export const { isArray } = Array;
export const { freeze, is, values: valuesOf } = Object;

type Method = (this: never, ...rest: never[]) => unknown;

/** Turns a method into a function whose first parameter is the object. */
export const uncurried =
  <M extends Method>(method: M) =>
  (self: unknown, ...rest: Parameters<M>): ReturnType<M> =>
    apply(method, self, rest) as ReturnType<M>;

/** A property's getter as a function of the object. It throws for an object of another kind. */
export const getterOf = <Result>(prototype: object, key: PropertyKey): ((self: unknown) => Result) =>
  uncurried(descriptorOf(prototype, key)!.get as (this: never) => Result);

export const slice: (text: string, start: number, end?: number) => string = uncurried(String.prototype.slice);
export const charCodeAt: (text: string, at: number) => number = uncurried(String.prototype.charCodeAt);

/** Appends to an array, even if a cell has added setters to its prototype. */
export function append<Item>(array: Item[], item: Item): void {
  defineProperty(array, array.length, plainProperty(item));
}

/**
 * The descriptor of an ordinary property. It has no prototype, because a cell may have added properties to
 * `Object.prototype`.
 */
export const plainProperty = (value: unknown): PropertyDescriptor =>
  ({ __proto__: null, value, writable: true, enumerable: true, configurable: true }) as PropertyDescriptor;

/** The descriptor of an own property, without a prototype, or null. May run code of a proxy. */
export function ownProperty(object: object, key: PropertyKey): PropertyDescriptor | null {
  const descriptor = descriptorOf(object, key);
  if (descriptor === undefined) return null;
  setPrototypeOf(descriptor, null);
  return descriptor;
}

/** A getter that has replaced an ordinary property of a built-in object has the property's value under this key. */
export const standsFor = Symbol();

/** The value of an own or inherited property; undefined if it has a getter. */
export function dataProperty(object: object, key: PropertyKey): unknown {
  let at: object | null = object;
  for (let steps = 0; at !== null && steps < 100; steps += 1) {
    const descriptor = ownProperty(at, key);
    if (descriptor !== null)
      return descriptor.get ? ownProperty(descriptor.get, standsFor)?.value : descriptor.value;
    at = prototypeOf(at);
  }
  return undefined;
}
