/** The consensus algorithms of Dwork, Lynch and Stockmeyer for partial synchrony. */
export { algorithm1, algorithm1Rounds } from "./algorithm-1.ts";
export { algorithm2, algorithm2Rounds } from "./algorithm-2.ts";
export { algorithm3, algorithm3Rounds } from "./algorithm-3.ts";
export { consistency, decision, strongUnanimity, termination, type Value } from "./consensus.ts";
export { forger } from "./forger.ts";
export { type Lock } from "./locks.ts";
export { algorithm1Mutants, algorithm2Mutants, algorithm3Mutants } from "./mutants.ts";
export { boundOf, type Options, type Quorums, type State, type Timed } from "./phases.ts";
export { type Face, fickle, traitor, twoFaced } from "./traitors.ts";
