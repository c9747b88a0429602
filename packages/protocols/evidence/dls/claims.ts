/** Known results about consensus in the presence of partial synchrony, and how to check them. */
import type { RoundAlgorithm } from "@lightcone/simulation";
import { algorithm1Rounds } from "../../src/dls/algorithm-1.ts";
import { algorithm2Rounds } from "../../src/dls/algorithm-2.ts";
import { algorithm3Rounds } from "../../src/dls/algorithm-3.ts";
import { always, type Value } from "../../src/dls/consensus.ts";
import { boundOf, type Options } from "../../src/dls/phases.ts";
import { claim, type Claim, type Source } from "../claim.ts";
import { roundsToDecide, worldsAfter } from "./every-loss.ts";
import { traitor } from "./traitors.ts";
import { type Deciding, runTrial, type Trial } from "./trial.ts";

const source: Source = {
  author: "Cynthia Dwork, Nancy Lynch and Larry Stockmeyer",
  title: "Consensus in the presence of partial synchrony",
  venue: "Journal of the ACM 35(2)",
  year: 1988,
};

const cluster = ["p1", "p2", "p3"];
const inputs: readonly Value[] = [0, 1, 1];

/** The number of trials that violate a property, with traitors that run the same algorithm. */
const failures = <Inner extends Deciding, Content>(
  make: (options: Options) => RoundAlgorithm<Inner, Content>,
  roundsInPhase: number,
  { n, t, seeds }: Pick<Trial, "n" | "t"> & { readonly seeds: number },
): number =>
  Array.from({ length: seeds }, (_, i) =>
    runTrial(make, (options, face) => traitor(make, options, face), { seed: i + 1, n, t, roundsInPhase }),
  ).filter(({ violated }) => violated.length > 0).length;

export const claims: readonly Claim[] = [
  claim({
    id: "dls.bound",
    sentence: "With Algorithm 1 every correct node decides by round GST + 4(N + 1).",
    source,
    published: [4, 5, 6, 7].map((lossy) => ({ at: { "lossy rounds": lossy }, figures: { "too late": 0 } })),
    tolerance: { grade: "G0" },
    defaults: { "lossy rounds": 4 },
    compute({ "lossy rounds": lossy }) {
      const algorithm = algorithm1Rounds({ inputs, t: 1 });
      const worlds = worldsAfter(algorithm, cluster, lossy);
      const atMost = boundOf(4, cluster.length);
      const late = [[], ...cluster.map((node) => [node])].filter(
        (faulty) => roundsToDecide(algorithm, worlds, { faulty, atMost }) > atMost,
      );
      return {
        figures: { "too late": { value: late.length } },
        checked: `exhaustive: 3 nodes, of which one may omit messages, and every loss in ${lossy} rounds before GST: ${worlds.length} worlds`,
      };
    },
  }),

  claim({
    id: "dls.omissions",
    sentence:
      "Of 2t + 1 nodes, t may halt or omit messages, and no two nodes decide differently (theorem 3.1).",
    source,
    published: [{ at: { "lossy rounds": 12 }, figures: { "worlds that went wrong": 0 } }],
    tolerance: { grade: "G0" },
    defaults: { "lossy rounds": 12 },
    compute({ "lossy rounds": lossy }) {
      const worlds = worldsAfter(algorithm1Rounds({ inputs, t: 1 }), cluster, lossy);
      const wrong = worlds.filter((world) => !Object.values(always).every((holds) => holds(world)));
      return {
        figures: { "worlds that went wrong": { value: wrong.length } },
        checked: `exhaustive: 3 nodes, every loss in ${lossy} rounds: ${worlds.length} worlds`,
      };
    },
  }),

  claim({
    id: "dls.byzantine",
    sentence:
      "Of 3t + 1 nodes, t may be Byzantine, with or without signatures; the others agree and decide (theorems 3.2 and 3.3).",
    source,
    published: [
      { at: { n: 4, t: 1 }, figures: { "Algorithm 2 fails": 0, "Algorithm 3 fails": 0 } },
      { at: { n: 7, t: 2, seeds: 10 }, figures: { "Algorithm 2 fails": 0, "Algorithm 3 fails": 0 } },
    ],
    tolerance: { grade: "G0" },
    defaults: { n: 4, t: 1, seeds: 100 },
    compute(size) {
      return {
        figures: {
          "Algorithm 2 fails": { value: failures(algorithm2Rounds, 4, size) },
          "Algorithm 3 fails": { value: failures(algorithm3Rounds, 6, size) },
        },
        checked: `${size.seeds} seeds each, with losses before GST and traitors that tell two stories`,
      };
    },
  }),
];
