/**
 * An observed-remove set — Shapiro, Preguiça, Baquero & Zawirski, INRIA RR-7506, 2011, §3.3.5 (specification 15), with
 * states that merge. Each add creates a unique tag. A remove deletes the tags that it has seen, and no others, so a
 * concurrent add survives: add wins. The set keeps the deleted tags, because a state that still has them would bring
 * them back.
 * Left out: a set without these tombstones (Bieniusa et al., "An optimized conflict-free replicated set", 2012).
 */
import { isSubset, union } from "./grow-only-set.ts";
import type { Replicated } from "./replicated.ts";

/** An element with the tag of its add, as one text: "milk@B2". */
export type Tagged = string;

export type ObservedRemove = {
  readonly added: readonly Tagged[]; //         sorted
  readonly removed: readonly Tagged[]; //       sorted
};

export const elementOf = (tagged: Tagged): string => tagged.slice(0, tagged.lastIndexOf("@"));

function live({ added, removed }: ObservedRemove): readonly Tagged[] {
  const gone = new Set(removed);
  return added.filter((tagged) => !gone.has(tagged));
}

export const observedRemoveSet: Replicated<ObservedRemove> = {
  name: "observed-remove set",
  empty: { added: [], removed: [] },
  add: (state, element, tag) => ({ ...state, added: union(state.added, [`${element}@${tag}`]) }),
  remove(state, element) {
    const observed = live(state).filter((tagged) => elementOf(tagged) === element);
    return { ...state, removed: union(state.removed, observed) };
  },
  merge: (a, b) => ({ added: union(a.added, b.added), removed: union(a.removed, b.removed) }),
  isWithin: (a, b) => isSubset(a.added, b.added) && isSubset(a.removed, b.removed),
  elements: (state) => [...new Set(live(state).map(elementOf))].sort(),
};
