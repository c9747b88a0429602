/** The revenue of a selfish miner — Eyal and Sirer, "Majority is not enough: Bitcoin mining is vulnerable", FC 2014, §4. */
import { draw, stream } from "@lightcone/simulation";
import { checkedOptions, requireRanges, share, whole } from "@lightcone/simulation/parts";
import { type Estimate, Mean } from "../shared/estimate.ts";

/** The number of blocks in one sample. Single blocks are not independent samples, because each depends on the one before. */
const batch = 10_000;

/**
 * Simulates the strategy block by block. γ is the share of the other miners that mine on the selfish miner's block if
 * two compete.
 *
 * @example
 * mineSelfishly(0.4, 0.5, { trials: 20_000, seed: 1 });
 */
export function mineSelfishly(
  alpha: number,
  gamma: number,
  options: { trials: number; seed: number },
): Estimate {
  const { trials, seed } = checkedOptions("mineSelfishly", options, ["trials", "seed"]);
  requireRanges("mineSelfishly", {
    alpha: [alpha, share],
    gamma: [gamma, share],
    trials: [trials, whole(2 * batch)],
  });
  const chance = stream(seed, "selfish");
  const revenue = new Mean();
  let own = 0;
  let others = 0;
  let lead = 0;
  let draws = 0;
  let isRace = false; // two branches of one block each are public
  for (let found = 1; found <= trials; found++) {
    const isOwn = draw(chance, draws++) < alpha;
    if (isRace) {
      isRace = false;
      if (isOwn) own += 2;
      else if (draw(chance, draws++) < gamma) {
        own = own + 1;
        others = others + 1;
      } else others += 2;
    } else if (isOwn) lead++;
    else if (lead === 0) others++;
    else if (lead === 1) {
      lead = 0;
      isRace = true;
    } else if (lead === 2) {
      own = own + 2;
      lead = 0;
    } else {
      own = own + 1;
      lead = lead - 1;
    }
    if (found % batch === 0 && own + others > 0) {
      revenue.add(own / (own + others));
      own = 0;
      others = 0;
    }
  }
  return revenue.estimateOr(
    `With an alpha of ${alpha} mineSelfishly publishes too few blocks to measure its share: give a smaller alpha.`,
  );
}
