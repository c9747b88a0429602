import {
  authenticatedByzantine,
  byzantine,
  crash,
  crashStop,
  type Failures,
  inRounds,
  partiallySynchronous,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { algorithm1 } from "../../src/dls/algorithm-1.ts";
import { algorithm2, algorithm2Rounds } from "../../src/dls/algorithm-2.ts";
import { algorithm3, algorithm3Rounds } from "../../src/dls/algorithm-3.ts";
import type { Options } from "../../src/dls/phases.ts";
import { fickle, traitor } from "./traitors.ts";

const gstMs = 400;
const model = (failures: Failures) =>
  systemModel({
    timing: partiallySynchronous({ gstMs, deltaMs: 50, beforeGst: "lost", of: "messages" }),
    failures,
  });
const four: Options = { inputs: [0, 1, 1, 0], t: 1, phases: 5 };

/** The runs whose fingerprints are stored. */
export const runs = {
  "Algorithm 1, a crash": (seed: number) =>
    simulate(algorithm1({ inputs: [0, 1, 1], t: 1, gstMs }), {
      nodes: 3,
      model: model(crashStop({ f: 1 })),
      faults: [crash("A", { atMs: 50 * seed })],
      seed,
    }),
  "Algorithm 2, a traitor": (seed: number) =>
    simulate(algorithm2({ ...four, gstMs }), {
      nodes: 4,
      model: model(authenticatedByzantine({ f: 1 })),
      byzantine: { A: inRounds(traitor(algorithm2Rounds, four, fickle(seed)), { roundMs: 100 }) },
      seed,
    }),
  "Algorithm 3, a traitor": (seed: number) =>
    simulate(algorithm3({ ...four, phases: 3 }), {
      nodes: 4,
      model: model(byzantine({ f: 1 })),
      byzantine: { A: inRounds(traitor(algorithm3Rounds, four, fickle(seed)), { roundMs: 100 }) },
      seed,
    }),
};
