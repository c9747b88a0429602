/** The released names of `lightcone/simulation/continuation`. This list is frozen: only its paths may change. */
export { continued, type Prefix, violates } from "../runs/continuation.ts";
