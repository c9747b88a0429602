/** Published figures about consistent hashing, computed on the ring that the lesson uses. */
import { claim, type Claim, type Figure, type Source } from "lightcone/protocols/claims";
import { type Ring, ringOf, sharesOf, type Token, tokenOf } from "lightcone/protocols/hash-ring";

const lampingVeach: Source = {
  author: "John Lamping and Eric Veach",
  title: "A fast, minimal memory, consistent hash algorithm",
  venue: "arXiv:1406.2294",
  year: 2014,
};

const namesOf = (count: number, prefix = "node"): readonly string[] =>
  Array.from({ length: count }, (_, i) => `${prefix} ${i}`);

const ownerOn = (ring: Ring, position: Token): string =>
  (ring.find(({ token }) => token >= position) ?? ring[0]!).node;

const meanOf = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;

function estimateMean(values: readonly number[]): Required<Figure> {
  const value = meanOf(values);
  const variance = meanOf(values.map((one) => (one - value) * (one - value)));
  return { value, standardError: Math.sqrt(variance / (values.length - 1)) };
}

/** The standard deviation of loads whose mean is 1. */
function estimateDeviation(loads: readonly number[]): Figure {
  const variance = estimateMean(loads.map((load) => (load - 1) * (load - 1)));
  const value = Math.sqrt(variance.value);
  return { value, standardError: variance.standardError / (2 * value) };
}

/** A quantile. Its rank is binomial, so the values one standard deviation of the rank away give its error. */
function estimateQuantile(sorted: readonly number[], share: number): Figure {
  const at = (rank: number) => sorted[Math.min(sorted.length - 1, Math.max(0, Math.round(rank)))]!;
  const rank = share * (sorted.length - 1);
  const deviation = Math.sqrt(sorted.length * share * (1 - share));
  return { value: at(rank), standardError: (at(rank + deviation) - at(rank - deviation)) / 2 };
}

export const claims: readonly Claim[] = [
  claim({
    id: "sharding.moved-keys",
    sentence: "When a ring grows from 10 to 12 nodes, one sixth of the keys move, on average.",
    source: lampingVeach,
    published: [{ at: { before: 10, after: 12 }, figures: { moved: 1 / 6 } }],
    tolerance: { grade: "G1", standardErrors: 3 },
    defaults: { before: 10, after: 12, positions: 100, arrangements: 50, keys: 400 },
    compute({ before, after, positions, arrangements, keys }) {
      const moved = namesOf(arrangements, "ring").map((name) => {
        const nodes = namesOf(after, name);
        const old = ringOf(nodes.slice(0, before), positions);
        const grown = ringOf(nodes, positions);
        const tokens = namesOf(keys, `${name} key`).map(tokenOf);
        return tokens.filter((token) => ownerOn(old, token) !== ownerOn(grown, token)).length / keys;
      });
      return {
        figures: { moved: estimateMean(moved) },
        checked: `${arrangements} rings with ${keys} keys each`,
      };
    },
  }),

  claim({
    id: "sharding.ring-balance",
    sentence:
      "The standard deviation of a node's share of the ring falls with the square root of its positions. " +
      "With 100 positions, 99 % of the nodes have between 0.76 and 1.28 times the average share.",
    source: lampingVeach,
    published: [
      { at: { positions: 1 }, figures: { deviation: 0.997906 } },
      { at: { positions: 10 }, figures: { deviation: 0.315181, low: 0.37, high: 1.98 } },
      { at: { positions: 100 }, figures: { deviation: 0.0996996, low: 0.76, high: 1.28 } },
    ],
    tolerance: { grade: "G2", standardErrors: 3 },
    defaults: { positions: 100, nodes: 3_000 },
    compute({ positions, nodes }) {
      const shares = Object.values(sharesOf(ringOf(namesOf(nodes), positions)));
      const loads = shares.map((share) => share * nodes).sort((a, b) => a - b);
      return {
        figures: {
          deviation: estimateDeviation(loads),
          low: estimateQuantile(loads, 0.005),
          high: estimateQuantile(loads, 0.995),
        },
        checked: `one ring of ${nodes} nodes`,
      };
    },
  }),
];
