import { createAbsentError } from "@lightcone/cells/runtime";

const noMessages = "a cell speaks to the page through its outputs: its last value, `console` and `show`.";

const reasons = {
  Worker: "a cell runs in one thread.",
  postMessage: noMessages,
  close: noMessages,
  caches: "a cell keeps nothing between runs, so that it gives the same result every time.",
};

/**
 * Permanently removes these globals from a worker, and replaces them with an error that explains why. The runtime hides
 * other globals (the network, the clock) only while cells run, because the document's policy already blocks them. The
 * policy does not cover these, and a promise of a cell can run after the cell has ended: a nested worker would
 * survive for seconds after its parent is killed, and a worker that closes itself would not answer. WebKit lets an
 * opaque origin use caches, in which a cell could leave data for a later run.
 */
export function removeGlobals(realm: object): void {
  for (const [name, reason] of Object.entries(reasons)) {
    for (let object: object | null = realm; object !== null; object = Object.getPrototypeOf(object))
      Reflect.deleteProperty(object, name);
    Object.defineProperty(realm, name, {
      get() {
        throw createAbsentError(ReferenceError, name, reason);
      },
    });
  }
}
