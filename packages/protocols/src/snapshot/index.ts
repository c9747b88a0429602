/** Consistent snapshots of a running system. */
export { chandyLamport, type Recording, snapshotOf, type State, tokensIn } from "./chandy-lamport.ts";
export { objectionsToSnapshot } from "./cut.ts";
