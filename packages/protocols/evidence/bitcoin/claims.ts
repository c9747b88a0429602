/** Published results about attacks on Bitcoin: formulas, and simulated races to compare with. */
import { tightThreshold } from "../../src/bitcoin/delay-race.ts";
import { mineSelfishly } from "../../src/bitcoin/selfish-race.ts";
import { claim, type Claim, type Source } from "../claim.ts";
import { forkChance, growth, lostShare, mineWithDelay, outruns } from "./delay-race.ts";
import { doubleSpendClaims, rows } from "./double-spend-claims.ts";
import { selfishRevenue, selfishThreshold } from "./selfish-race.ts";

const eyalAndSirer: Source = {
  author: "Ittay Eyal and Emin Gün Sirer",
  title: "Majority is not enough: Bitcoin mining is vulnerable",
  venue: "Financial Cryptography and Data Security",
  year: 2014,
};

const sompolinskyAndZohar: Source = {
  author: "Yonatan Sompolinsky and Aviv Zohar",
  title: "Secure high-rate transaction processing in Bitcoin",
  venue: "Financial Cryptography and Data Security",
  year: 2015,
};

const deckerAndWattenhofer: Source = {
  author: "Christian Decker and Roger Wattenhofer",
  title: "Information propagation in the Bitcoin network",
  venue: "IEEE P2P",
  year: 2013,
};

const gaziKiayiasAndRussell: Source = {
  author: "Peter Gaži, Aggelos Kiayias and Alexander Russell",
  title: "Tight consistency bounds for Bitcoin",
  venue: "ACM CCS",
  year: 2020,
};

/** α, and the revenue for γ = 0, 1/2 and 1. */
const revenues: readonly (readonly [alpha: number, ...revenue: readonly number[]])[] = [
  [0.1, 0.035641, 0.072418, 0.109194],
  [0.2, 0.12967, 0.182418, 0.235165],
  [0.25, 0.195122, 0.25, 0.304878],
  [0.3, 0.273126, 0.326874, 0.380622],
  [0.35, 0.366509, 0.416034, 0.46556],
  [0.4, 0.483721, 0.525581, 0.567442],
  [0.45, 0.651773, 0.680598, 0.709423],
];

const selfish: readonly Claim[] = [
  claim({
    id: "selfish.revenue",
    sentence: "A selfish miner's share of the chain can be greater than its share of the hash power.",
    source: eyalAndSirer,
    published: revenues.flatMap(([alpha, ...shares]) =>
      shares.map((share, i) => ({ at: { alpha, gamma: i / 2 }, figures: { drawn: share } })),
    ),
    tolerance: { grade: "G1", standardErrors: 4, absolute: 0.0005 },
    defaults: { alpha: 0.35, gamma: 0.5, trials: 1_000_000, seed: 1 },
    compute: ({ alpha, gamma, trials, seed }) => ({
      figures: {
        drawn: mineSelfishly(alpha, gamma, { trials, seed }),
        formula: { value: selfishRevenue(alpha, gamma) },
      },
      checked: `${trials} blocks`,
    }),
  }),

  claim({
    id: "selfish.threshold",
    sentence:
      "Selfish mining pays from a third of the hash power. It pays from a quarter if half of the other miners follow the selfish miner's branch, and always if all do.",
    source: eyalAndSirer,
    published: rows({}, "gamma", "hash power", [
      [0, 1 / 3],
      [0.5, 1 / 4],
      [1, 0],
    ]),
    tolerance: { grade: "G0", absolute: 1e-12 },
    defaults: { gamma: 0.5 },
    compute: ({ gamma }) => ({
      figures: { "hash power": { value: selfishThreshold(gamma) } },
      checked: "formula",
    }),
  }),
];

const delays: readonly Claim[] = [
  claim({
    id: "forks.growth",
    sentence:
      "The longer a block takes to spread, compared with the time between blocks, the more blocks are lost and the slower the chain grows.",
    source: sompolinskyAndZohar,
    published: [
      { at: { spacingS: 600, delayS: 10 }, figures: { "growth, drawn": 600 / 610, "lost, drawn": 10 / 610 } },
      { at: { spacingS: 13, delayS: 2 }, figures: { "growth, drawn": 13 / 15, "lost, drawn": 2 / 15 } },
      { at: { spacingS: 13, delayS: 10 }, figures: { "growth, drawn": 13 / 23, "lost, drawn": 10 / 23 } },
    ],
    tolerance: { grade: "G1", standardErrors: 4, absolute: 0.001 },
    defaults: { spacingS: 600, delayS: 10, trials: 400_000, seed: 1 },
    compute({ spacingS, delayS, trials, seed }) {
      const drawn = mineWithDelay(1 / spacingS, delayS, { trials, seed });
      return {
        figures: {
          "growth, drawn": {
            value: drawn.growth.value * spacingS,
            standardError: drawn.growth.standardError * spacingS,
          },
          "growth, formula": { value: growth(1 / spacingS, delayS) * spacingS },
          "lost, drawn": drawn.lost,
          "lost, formula": { value: lostShare(1 / spacingS, delayS) },
        },
        checked: `${trials} blocks`,
      };
    },
  }),

  claim({
    id: "forks.measured",
    sentence:
      "In 2012 the chain forked at 1.69 % of its blocks. That is about the probability of finding another block within ten seconds.",
    source: deckerAndWattenhofer,
    published: [{ at: { spacingS: 600, delayS: 10 }, figures: { forks: 0.0169 } }],
    tolerance: { grade: "G4", relative: 0.05 },
    defaults: { spacingS: 600, delayS: 10 },
    compute: ({ spacingS, delayS }) => ({
      figures: { forks: { value: forkChance(1 / spacingS, delayS) } },
      checked: "formula",
    }),
  }),

  claim({
    id: "forks.threshold",
    sentence: "Delays cost the honest miners blocks, so an attacker needs less than half of the hash power.",
    source: gaziKiayiasAndRussell,
    published: [
      ...rows({ spacingS: 600 }, "delayS", "hash power", [
        [2, 0.4996],
        [10, 0.4979],
        [60, 0.4875],
        [600, 0.382],
      ]),
      ...rows({ spacingS: 13 }, "delayS", "hash power", [
        [2, 0.4808],
        [10, 0.4072],
      ]),
    ],
    tolerance: { grade: "G2", absolute: 0.00005 },
    defaults: { spacingS: 600, delayS: 10 },
    compute: ({ spacingS, delayS }) => ({
      figures: { "hash power": { value: tightThreshold(spacingS, delayS) } },
      checked: "formula",
    }),
  }),

  claim({
    id: "forks.private-chain",
    sentence:
      "Above that threshold, a private chain overtakes the public one from any depth; below it, it hardly ever does.",
    source: gaziKiayiasAndRussell,
    published: [
      [600, 10],
      [13, 2],
      [13, 10],
    ].flatMap(([spacingS, delayS]) => [
      { at: { spacingS: spacingS!, delayS: delayS!, above: 0.03 }, figures: { wins: 1 } },
      { at: { spacingS: spacingS!, delayS: delayS!, above: -0.05 }, figures: { wins: 0 } },
    ]),
    tolerance: { grade: "G3", absolute: 0.1 },
    defaults: { spacingS: 600, delayS: 10, above: 0.03, depth: 200, runs: 200, seed: 1 },
    compute({ spacingS, delayS, above, depth, runs, seed }) {
      const alpha = tightThreshold(spacingS, delayS) + above;
      const setting = { alpha, spacing: spacingS, delay: delayS, depth, giveUpAt: 20 * depth };
      let wins = 0;
      for (let run = 0; run < runs; run++) if (outruns(setting, seed * 1_000_000 + run)) wins++;
      return { figures: { wins: { value: wins / runs } }, checked: `${runs} races` };
    },
  }),
];

export const claims: readonly Claim[] = [...doubleSpendClaims, ...selfish, ...delays];
