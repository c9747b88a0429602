/** A global object with the built-in objects that belong to it, such as `globalThis` in a worker or in Node. */
export type Realm = typeof globalThis;

/** Evaluates an expression in a realm, with the realm's own `Function`. */
export const evaluateInRealm = <Value>(realm: Realm, expression: string): Value =>
  new realm.Function(`"use strict"; return ${expression};`)() as Value;
