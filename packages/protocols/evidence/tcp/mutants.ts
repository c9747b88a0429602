/** TCP with one rule broken, and the property that each mutant violates, either in an exploration or in a timed run. */
import type { Run } from "@lightcone/simulation";
import { incarnation, inWindow, prefix, uncrowded } from "../../src/tcp/properties.ts";
import { oldSegment } from "../../src/tcp/scenarios.ts";
import { distance } from "../../src/tcp/sequence.ts";
import type { Rules, State } from "../../src/tcp/state.ts";
import type { Scene } from "./scene.ts";
import { lostSyn, realRoundTrips, roughPath } from "./timed-runs.ts";

export type BrokenTcp = {
  readonly rules: Partial<Rules>;
  readonly killedBy: string;
  readonly scene: Scene;
};

/** `explore(protocol, options)` with their `stage(scene, rules)` finds these mutants. */
export const mutants: Readonly<Record<string, BrokenTcp>> = {
  "what came too early is delivered": {
    rules: { isNext: () => true },
    killedBy: prefix,
    scene: { users: { A: { bytes: 2 } }, timeouts: 0 },
  },
  "the other's window is ignored": {
    rules: { usableWindow: ({ congestion }) => congestion.cwnd },
    killedBy: inWindow,
    scene: { users: { A: { bytes: 3 } }, bufferBytes: 1, timeouts: 0 },
  },
  "the congestion window is ignored": {
    rules: { usableWindow: ({ send }) => distance(send.una, send.edge) },
    killedBy: uncrowded,
    scene: { users: { A: { bytes: 8 } }, bufferBytes: 10, timeouts: 0 },
  },
  "every connection begins with the same number": {
    rules: { initialSequenceNumber: () => 0 },
    killedBy: incarnation,
    scene: { users: { A: { bytes: 2, connections: 2 }, B: { connections: 2 } }, timeouts: 2, duplicates: 1 },
  },
};

export type BrokenInTime = {
  readonly rules: Partial<Rules>;
  readonly killedBy: string;
  run(rules: Partial<Rules>): Run<State>;
};

export const mutantsInTime: Readonly<Record<string, BrokenInTime>> = {
  "TIME-WAIT is skipped": { rules: { timeWait: 0 }, killedBy: incarnation, run: oldSegment },
  "a reset ends TIME-WAIT": { rules: { mayReset: () => true }, killedBy: incarnation, run: oldSegment },
  "what was sent twice is measured": {
    rules: { sentAgain: (trips) => trips },
    killedBy: realRoundTrips,
    run: lostSyn,
  },
  "the checksum is not looked at": {
    rules: { isIntact: () => true },
    killedBy: prefix,
    run: (rules) => roughPath(2, rules),
  },
};
