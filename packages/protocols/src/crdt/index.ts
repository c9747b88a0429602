/** Replicated sets whose copies can be merged in any order, without consensus. */
export { type GrowOnly, growOnlySet } from "./grow-only-set.ts";
export { type ObservedRemove, observedRemoveSet } from "./observed-remove-set.ts";
export { type Replicated, replicated, type State } from "./replicated.ts";
