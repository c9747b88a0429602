/** Lamport clocks, vector clocks and hybrid clocks. */
export { hybrid, type HybridTime } from "./hybrid.ts";
export { lamport } from "./lamport.ts";
export { eachPair, type StampedEvent } from "./pairs.ts";
export type { Clock } from "./stamped-events.ts";
export { isWithin, merged, type Vector, vector } from "./vector.ts";
