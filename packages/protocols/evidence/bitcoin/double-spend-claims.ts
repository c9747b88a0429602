/** Published results about double spends: the paper's own table, and the true probabilities. */
import { exact, nakamoto, race } from "../../src/bitcoin/double-spend-race.ts";
import { claim, type Claim, type Row, type Source } from "../claim.ts";
import { blocksToWait } from "./double-spend-race.ts";

const paper: Source = {
  author: "Satoshi Nakamoto",
  title: "Bitcoin: a peer-to-peer electronic cash system",
  venue: "bitcoin.org",
  year: 2008,
};

const rosenfeld: Source = {
  author: "Meni Rosenfeld",
  title: "Analysis of hashrate-based double spending",
  venue: "arXiv:1402.2009",
  year: 2014,
};

/** Rows for a list of values of one parameter. */
export const rows = (
  at: Row["at"],
  parameter: string,
  figure: string,
  table: readonly (readonly [value: number, published: number])[],
): readonly Row[] =>
  table.map(([value, published]) => ({
    at: { ...at, [parameter]: value },
    figures: { [figure]: published },
  }));

export const doubleSpendClaims: readonly Claim[] = [
  claim({
    id: "double-spend.nakamoto",
    sentence: "The paper's probability that a double-spender catches up after z blocks.",
    source: paper,
    published: [
      ...rows({ q: 0.1 }, "z", "chance", [
        [0, 1],
        [1, 0.2045873],
        [2, 0.0509779],
        [3, 0.0131722],
        [4, 0.0034552],
        [5, 0.0009137],
        [6, 0.0002428],
        [7, 0.0000647],
        [8, 0.0000173],
        [9, 0.0000046],
        [10, 0.0000012],
      ]),
      ...rows({ q: 0.3 }, "z", "chance", [
        [0, 1],
        [5, 0.1773523],
        [10, 0.0416605],
        [15, 0.0101008],
        [20, 0.0024804],
        [25, 0.0006132],
        [30, 0.0001522],
        [35, 0.0000379],
        [40, 0.0000095],
        [45, 0.0000024],
        [50, 0.0000006],
      ]),
    ],
    tolerance: { grade: "G0", absolute: 0.000_000_050_1 },
    defaults: { q: 0.1, z: 6 },
    compute: ({ q, z }) => ({ figures: { chance: { value: nakamoto(q, z) } }, checked: "formula" }),
  }),

  claim({
    id: "double-spend.nakamoto-wait",
    sentence: "The paper's number of blocks to wait until that probability is below one in a thousand.",
    source: paper,
    published: rows({}, "q", "blocks", [
      [0.1, 5],
      [0.15, 8],
      [0.2, 11],
      [0.25, 15],
      [0.3, 24],
      [0.35, 41],
      [0.4, 89],
      [0.45, 340],
    ]),
    tolerance: { grade: "G0" },
    defaults: { q: 0.1, risk: 0.001 },
    compute: ({ q, risk }) => ({
      figures: { blocks: { value: blocksToWait(nakamoto, q, risk) } },
      checked: "formula",
    }),
  }),

  claim({
    id: "double-spend.race",
    sentence:
      "Simulated block by block, a double-spender wins more often than the paper says, because the merchant's z blocks may take longer than expected.",
    source: rosenfeld,
    published: [
      ...rows({ q: 0.1 }, "z", "drawn", [
        [1, 0.2],
        [3, 0.01712],
        [5, 0.0017818],
      ]),
      ...rows({ q: 0.3 }, "z", "drawn", [
        [5, 0.1976173],
        [10, 0.0651067],
      ]),
    ],
    tolerance: { grade: "G1", standardErrors: 4 },
    defaults: { q: 0.1, z: 6, trials: 500_000, seed: 1 },
    compute: ({ q, z, trials, seed }) => ({
      figures: {
        drawn: race(q, z, { trials, seed }),
        formula: { value: exact(q, z) },
        "as in the paper": { value: nakamoto(q, z) },
      },
      checked: `${trials} races`,
    }),
  }),

  claim({
    id: "double-spend.wait",
    sentence: "To be equally safe, a merchant must wait for more blocks than the paper says.",
    source: rosenfeld,
    published: rows({}, "q", "blocks", [
      [0.1, 6],
      [0.15, 9],
      [0.2, 13],
      [0.3, 32],
      [0.35, 58],
      [0.45, 539],
    ]),
    tolerance: { grade: "G0" },
    defaults: { q: 0.1, risk: 0.001 },
    compute: ({ q, risk }) => ({
      figures: { blocks: { value: blocksToWait(exact, q, risk) } },
      checked: "formula",
    }),
  }),
];
