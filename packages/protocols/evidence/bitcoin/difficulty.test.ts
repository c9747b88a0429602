import { asynchronous, perfectClocks, simulate, systemModel } from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { difficultyAfter } from "../../src/bitcoin/difficulty.ts";
import { activeChain, bitcoin, type Placed } from "../../src/bitcoin/index.ts";

const spacingMs = 600_000;

/** A chain of `length` blocks after the genesis block, one every `everyMs`. */
function chain(length: number, everyMs: number) {
  const blocks: Record<string, Placed> = {};
  for (let height = 0; height <= length; height++) {
    const block = {
      hash: `${height}`,
      previous: `${height - 1}`,
      timeMs: height * everyMs,
      difficulty: 1,
      transactions: [],
    };
    blocks[height] = { block, height, work: height };
  }
  return { last: blocks[length]!, blocks };
}

describe("the difficulty (§4, and the client)", () => {
  const after = (length: number, everyMs: number) => {
    const { last, blocks } = chain(length, everyMs);
    return difficultyAfter(last, blocks, { retargetEvery: 2_016, spacingMs });
  };

  it("changes every 2016 blocks, and rises by 1/2015 when they are exactly on time", () => {
    expect(after(2_014, spacingMs)).toBe(1);
    expect(after(2_015, spacingMs)).toBeCloseTo(2_016 / 2_015, 12);
    expect(after(2_016, spacingMs)).toBe(1);
    expect(after(4_031, spacingMs)).toBeCloseTo(2_016 / 2_015, 12);
  });

  it("follows the hash power, by a factor of four at most", () => {
    expect(after(2_015, spacingMs / 2)).toBeCloseTo((2 * 2_016) / 2_015, 12);
    expect(after(2_015, spacingMs / 100)).toBe(4);
    expect(after(2_015, spacingMs * 100)).toBe(1 / 4);
  });

  it("restores the time between blocks after the hash power has grown eightfold", () => {
    const run = simulate(bitcoin({ power: { A: 4, B: 4 }, retargetEvery: 50 }), {
      nodes: 2,
      model: systemModel({ timing: asynchronous({ medianMs: 100 }), clocks: perfectClocks }),
      seed: 1,
      until: { timeMs: 150 * spacingMs },
    });
    expect(run.violations).toEqual([]);
    const found = activeChain(run.worldAt(run.metrics.events - 1).nodes[0]!.state!);
    const meanMs = (from: number, to: number) =>
      (found[to]!.block.timeMs - found[from]!.block.timeMs) / (to - from);
    expect(meanMs(0, 48) / spacingMs).toBeLessThan(0.2);
    expect(meanMs(100, found.length - 1) / spacingMs).toBeGreaterThan(0.7);
  });
});
