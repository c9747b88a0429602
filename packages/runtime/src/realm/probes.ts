import { defineProperty, plainProperty } from "../pristine.ts";
import { absentGlobals } from "./absent.ts";
import type { Realm } from "./realm.ts";

/**
 * While packages load, they look for features: `typeof setTimeout`, `root.Date.now`. In a prepared realm, looking throws. This
 * function makes the absent globals undefined until the realm is restored. No package expects that of `Date`, so that becomes a
 * class that throws when it is used. Only `Date.now()` works and is always 0, because lodash calls it while it
 * loads. Returns this class.
 */
export function allowProbes(realm: Realm): unknown {
  function refuse(): never {
    throw new realm.ReferenceError(`There is no Date here: ${absentGlobals.get("Date")}`);
  }
  const date = Object.assign(refuse, { now: () => 0, parse: refuse, UTC: refuse });
  for (const name of absentGlobals.keys())
    defineProperty(realm, name, plainProperty(name === "Date" ? date : undefined));
  return date;
}
