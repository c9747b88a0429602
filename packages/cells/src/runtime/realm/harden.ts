import { freezeDeeply } from "../freeze.ts";
import {
  defineProperty,
  getOwnPropertyDescriptor,
  ownKeys,
  createDataDescriptor,
  originalValueKey,
} from "../primordials.ts";
import { absentGlobals } from "./absent.ts";
import type { Realm } from "./realm.ts";

/**
 * Freezes the built-in objects of a realm and the given classes, and makes its globals constant, so that an answer cannot
 * change how its test works. This cannot be undone.
 */
export function harden(realm: Realm, intrinsics: readonly object[], classes: readonly object[]): void {
  const errors = intrinsics.filter((object) => object instanceof realm.Error);
  for (const prototype of [realm.Object.prototype, realm.Error.prototype, ...errors])
    for (const key of ownKeys(prototype)) allowOverride(prototype, key);
  for (const prototype of [realm.Function.prototype, realm.Array.prototype])
    allowOverride(prototype, "toString");
  freezeDeeply([...intrinsics, ...classes], [realm]);
  for (const key of ownKeys(realm))
    if (getOwnPropertyDescriptor(realm, key)?.writable && !absentGlobals.has(key as string))
      defineProperty(realm, key, { writable: false, configurable: false });
}

/**
 * JavaScript refuses an assignment that would hide a frozen property of a prototype, such as `this.name = "Timeout"` in an
 * error or `counts["constructor"] = 1`. A setter keeps these working.
 */
function allowOverride(prototype: object, key: PropertyKey): void {
  const { value, writable } = getOwnPropertyDescriptor(prototype, key) ?? {};
  if (!writable) return;
  function set(this: object, own: unknown) {
    if (!defineProperty(this, key, createDataDescriptor(own)))
      throw new TypeError(`Cannot assign to read only property '${String(key)}'`);
  }
  const get = Object.freeze(Object.assign(() => value as unknown, { [originalValueKey]: value as unknown }));
  Object.freeze(value); // `freezeDeeply` does not call getters
  defineProperty(prototype, key, { get, set });
}
