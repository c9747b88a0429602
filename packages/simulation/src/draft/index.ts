/**
 * Update a state by assignment, as in Python or Java. Your code changes a draft, and the library Immer makes the next
 * state from it. The previous state stays as it was, so you can still look at every moment of a run.
 */
export { type Draft, drafting, produce } from "./draft.ts";
