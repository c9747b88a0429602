/** Zab with one rule broken, the property that each mutant violates, and a scene that shows it. */
import { onePrimary, primaryIntegrity, totalOrder } from "../../src/zab/properties.ts";
import type { Rules } from "../../src/zab/state.ts";
import type { Scene } from "./scene.ts";

export type BrokenZab = { readonly rules: Partial<Rules>; readonly killedBy: string; readonly scene: Scene };

export const mutants: Readonly<Record<string, BrokenZab>> = {
  "a leader does not give way to a server that knows more": {
    rules: { givesWay: () => false },
    killedBy: primaryIntegrity,
    scene: { leaders: { A: ["A"], B: ["A", "C"], C: ["C"] }, clients: 1 },
  },
  "a follower promises the same epoch to two leaders": {
    rules: { mayPromise: () => true },
    killedBy: onePrimary,
    scene: { leaders: { A: ["B", "A"], B: ["B"], C: ["A", "B", "A"] } },
  },
  "a server that restarts has forgotten its promise": {
    rules: {
      keeps: ({ currentEpoch, history }) => ({ acceptedEpoch: currentEpoch, currentEpoch, history }),
    },
    killedBy: onePrimary,
    scene: { leaders: { A: ["A"], B: ["B"], C: ["A", "B"] }, crashes: 1 },
  },
  "a follower keeps what its leader has never heard of": {
    rules: {
      differenceTo: ({ log }, last) => ({
        type: "DIFF",
        after: last,
        transactions: log.filter(({ zxid }) => zxid[0] > last[0]),
      }),
    },
    killedBy: totalOrder,
    scene: { leaders: { A: ["A", "C"], B: ["C"], C: ["A", "C"] }, clients: 2 },
  },
  "messages do not wait for the disk": {
    rules: { waitsForDisk: false },
    killedBy: onePrimary,
    scene: { leaders: { A: ["A"], B: ["B"], C: ["A", "B"] }, crashes: 1 },
  },
};
