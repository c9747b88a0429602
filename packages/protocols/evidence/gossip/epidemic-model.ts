/** The model of epidemics that the paper's differential equation describes. */
import { draw, stream } from "@lightcone/simulation";
import { checkedOptions, requireRanges } from "@lightcone/simulation/parts";
import { sizes, patience, chancesOf } from "../../src/gossip/epidemic-model.ts";
import { afterCycle, type Variant } from "../../src/gossip/interest.ts";
import { variantOptions } from "../../src/gossip/option-rules.ts";

/**
 * Spreads a rumor with one contact at a time, as in the paper's differential equation: a random site that still spreads
 * the rumor tells it to another one, and learns at once whether it was new there. If sites never lose interest, this
 * ends when all know the rumor. Returns the residue.
 */
export function spreadOneByOne(variant: Variant, sites: number, seed: number): number {
  checkedOptions("spreadOneByOne", variant, variantOptions);
  requireRanges("spreadOneByOne", { sites: [sites, sizes], "variant.k": [variant.k, patience] });
  const who = stream(seed, "gossip", "who");
  const { partner, coin } = chancesOf(sites, seed);
  const knows = new Uint8Array(sites);
  const counters = new Int32Array(sites);
  const hot = [0];
  knows[0] = 1;
  let known = 1;
  for (let step = 0; hot.length > 0 && !(variant.k === Infinity && known === sites); step++) {
    const place = Math.floor(draw(who, step) * hot.length);
    const site = hot[place]!;
    const hearer = partner(step, site);
    const wasNew = knows[hearer] === 0;
    if (wasNew) {
      knows[hearer] = 1;
      known++;
    }
    const { counter, interest } = afterCycle(variant, counters[site]!, wasNew ? 1 : 0, wasNew ? 0 : 1);
    counters[site] = counter;
    if (interest === "lost" || (interest === "coin" && coin(step, site) < 1 / variant.k)) {
      hot[place] = hot.at(-1)!;
      hot.pop();
    }
    if (wasNew) hot.push(hearer);
  }
  return 1 - known / sites;
}
