/** The consensus algorithms of Dwork, Lynch and Stockmeyer for partial synchrony. */
export { algorithm1, algorithm1Rounds } from "./algorithm-1.ts";
export { algorithm2, algorithm2Rounds } from "./algorithm-2.ts";
export { algorithm3, algorithm3Rounds } from "./algorithm-3.ts";
export { decision, type Value } from "./consensus.ts";
export type { Options, Quorums, State, Timed } from "./phases.ts";
