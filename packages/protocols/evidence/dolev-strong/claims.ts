/** Known results about Byzantine broadcast with signatures, and how to check them. */
import type { NodeId } from "@lightcone/simulation";
import { dolevStrongRounds } from "../../src/dolev-strong/dolev-strong.ts";
import { playRounds } from "../../src/shared/lock-step.ts";
import { claim, type Claim, type Source } from "../claim.ts";
import { allPlots, plotting } from "./coalition.ts";

const dolevStrong: Source = {
  author: "Danny Dolev and H. Raymond Strong",
  title: "Authenticated algorithms for Byzantine agreement",
  venue: "SIAM Journal on Computing 12(4)",
  year: 1983,
};

/**
 * The number of plots in which the correct nodes fail, out of all plots. The f faulty nodes include the transmitter.
 * For each phase and correct node they choose which of two values to send, properly signed.
 */
function failures({ n, f, phases }: { readonly n: number; readonly f: number; readonly phases: number }) {
  const cluster: readonly NodeId[] = Array.from({ length: n }, (_, i) => `p${i + 1}`);
  const coalition = cluster.slice(0, f);
  // In phase f + 1 the coalition has too few signatures.
  const plots = allPlots(cluster.slice(f), { phases: Math.min(phases, f), values: [1, 2], short: false });
  const algorithm = dolevStrongRounds({ f, value: 1, transmitter: "p1", phases });
  const failed = plots.filter(
    (plot) => playRounds(algorithm, cluster, plotting(plot, coalition), coalition).violated.length > 0,
  );
  return { count: failed.length, checked: `exhaustive: ${n} nodes, ${f} faulty, ${plots.length} plots` };
}

export const claims: readonly Claim[] = [
  claim({
    id: "dolev-strong.agreement",
    sentence: "With signatures, all correct nodes agree after f + 1 phases, for any f < n faulty nodes.",
    source: dolevStrong,
    published: [
      { at: { n: 3, f: 1, phases: 2 }, figures: { failures: 0 } },
      { at: { n: 4, f: 2, phases: 3 }, figures: { failures: 0 } },
      { at: { n: 5, f: 3, phases: 4 }, figures: { failures: 0 } },
      { at: { n: 5, f: 2, phases: 3 }, figures: { failures: 0 } },
    ],
    tolerance: { grade: "G0" },
    defaults: { n: 3, f: 1, phases: 2 },
    compute(size) {
      const { count, checked } = failures(size);
      return { figures: { failures: { value: count } }, checked };
    },
  }),

  claim({
    id: "dolev-strong.one-phase-less",
    sentence: "With only f phases, f faulty nodes can make correct nodes disagree.",
    source: dolevStrong,
    published: [
      { at: { n: 3, f: 1, phases: 1 }, figures: { "can fail": 1 } },
      { at: { n: 4, f: 2, phases: 2 }, figures: { "can fail": 1 } },
      { at: { n: 5, f: 3, phases: 3 }, figures: { "can fail": 1 } },
    ],
    tolerance: { grade: "G0" },
    defaults: { n: 3, f: 1, phases: 1 },
    compute(size) {
      const { count, checked } = failures(size);
      return { figures: { "can fail": { value: count > 0 ? 1 : 0 } }, checked };
    },
  }),
];
