/** Bitcoin with one rule broken, the property that detects it, and the scene in which it does. */
import { standardRules } from "../../src/bitcoin/bitcoin.ts";
import {
  conserved,
  firstSeen,
  mature,
  mostWork,
  nothingForgotten,
  ownCoins,
  rightDifficulty,
} from "../../src/bitcoin/properties.ts";
import type { Scene } from "../../src/bitcoin/scene.ts";
import type { Rules } from "../../src/bitcoin/state.ts";

export type BrokenBitcoin = { readonly rules: Rules; readonly killedBy: string; readonly scene: Scene };

const { maySpend } = standardRules;
const hourMs = 3_600_000;

const broken: Readonly<Record<string, readonly [killedBy: string, Partial<Rules>, Scene]>> = {
  "the longest chain counts, and not the one with the most work": [
    mostWork,
    { isBetter: (candidate, tip) => candidate.height > tip.height },
    // The miner that found its first block early has a harder second one.
    { blocks: { A: 2, B: 2 }, options: { retargetEvery: 2 }, clockReadingsMs: [0, hourMs] },
  ],
  "of two chains with the same work the later one counts": [
    firstSeen,
    { isBetter: (candidate, tip) => candidate.work >= tip.work },
    { blocks: { A: 1, B: 1 } },
  ],
  "a reorganization forgets the payments that it undoes": [
    nothingForgotten,
    { returned: () => [] },
    { blocks: { A: 2, B: 3 }, pays: 30 },
  ],
  "a coinbase can be spent at once": [
    mature,
    { maySpend: (coin, by, height) => maySpend(coin, by, height, 0) },
    { blocks: { A: 2, B: 0 }, pays: 30, options: { maturity: 2 } },
  ],
  "a payer need not own the coins": [
    ownCoins,
    { maySpend: (coin, _, height, maturity) => maySpend(coin, coin?.to ?? "", height, maturity) },
    { blocks: { A: 1, B: 1 }, pays: 30 },
  ],
  "a coin that was spent is still there": [
    conserved,
    { without: (coins) => coins },
    { blocks: { A: 2, B: 0 }, pays: 30 },
  ],
  "the difficulty stays as it is": [
    rightDifficulty,
    { difficultyAfter: (last) => last.block.difficulty },
    { blocks: { A: 2, B: 0 }, options: { retargetEvery: 2 } },
  ],
  "a miner gets its subsidy twice": [
    conserved,
    { reward: (subsidy, fees) => 2 * subsidy + fees },
    { blocks: { A: 1, B: 0 } },
  ],
};

export const mutants: Readonly<Record<string, BrokenBitcoin>> = Object.fromEntries(
  Object.entries(broken).map(([name, [killedBy, rules, scene]]) => [
    name,
    { rules: { ...standardRules, ...rules }, killedBy, scene },
  ]),
);
