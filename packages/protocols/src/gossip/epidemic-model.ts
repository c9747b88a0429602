/**
 * A fast model of epidemics without a network. It has the same cycles as `rumor-mongering.ts`, and simulates a thousand
 * sites in a millisecond. All random choices come from two functions, so a test can replay the choices of a real run.
 */
import { draw, stream } from "@lightcone/simulation";
import { checkedOptions, orInfinity, type Range, requireRanges, whole } from "@lightcone/simulation/parts";
import { afterCycle, type Variant } from "./interest.ts";
import { variantOptions } from "./option-rules.ts";

export type Chances = {
  /** The site that `site` contacts in a cycle, never `site` itself. Both are indexes. */
  partner(cycle: number, site: number): number;
  /** A uniform draw from [0, 1) for a site's coin after a cycle. */
  coin(cycle: number, site: number): number;
};

export type Epidemic = {
  /** The share of sites that never hear the rumor (the paper's s), and the number of updates sent per site (m). */
  readonly residue: number;
  readonly traffic: number;
  /** The mean and the last cycle in which a site hears the rumor (t_ave and t_last). */
  readonly average: number;
  readonly last: number;
  /** The cycle in which each site hears the rumor: -1 for never, 0 for the first site. */
  readonly learnedIn: Int32Array;
};

/** There must be another site to tell. */
export const sizes = whole(2, 100_000);
export const patience: Range = orInfinity(
  { holds: (k) => k >= 1 && k <= 10_000, advice: "give a number from 1 to 10,000" },
  "for sites that never lose interest",
);

/**
 * Independent random choices for one epidemic.
 *
 * @example
 * chancesOf(1_000, 1).partner(1, 0);
 */
export function chancesOf(sites: number, seed: number): Chances {
  requireRanges("chancesOf", { sites: [sites, sizes] });
  const partners = stream(seed, "gossip", "partner");
  const coins = stream(seed, "gossip", "coin");
  let contacts = 0;
  let throws = 0;
  return {
    partner(_, site) {
      const other = Math.floor(draw(partners, contacts++) * (sites - 1));
      return other < site ? other : other + 1;
    },
    coin: () => draw(coins, throws++),
  };
}

/**
 * Spreads a rumor from site 0 until no site spreads it any more or, if sites never lose interest, until all know it.
 *
 * @example
 * spread(simpleEpidemic("push"), 1_000, chancesOf(1_000, 1)).last;
 */
export function spread(variant: Variant, sites: number, chances: Chances): Epidemic {
  checkedOptions("spread", variant, variantOptions);
  requireRanges("spread", { sites: [sites, sizes], "variant.k": [variant.k, patience] });
  const learnedIn = new Int32Array(sites).fill(-1);
  const counters = new Int32Array(sites);
  const useful = new Int32Array(sites);
  const useless = new Int32Array(sites);
  const isPush = variant.mode === "push";
  learnedIn[0] = 0;
  let hot = [0];
  let isHot = new Uint8Array(sites);
  isHot[0] = 1;
  let known = 1;
  let sent = 0;
  let cycle = 0;
  while (hot.length > 0 && !(variant.k === Infinity && known === sites)) {
    cycle++;
    const learned: number[] = [];
    const contact = (teller: number, hearer: number) => {
      sent++;
      // All contacts of a cycle are simultaneous: the rumor counts as new unless the site knew it before the cycle.
      if (learnedIn[hearer]! >= 0 && learnedIn[hearer]! < cycle) useless[teller]!++;
      else {
        useful[teller]!++;
        if (learnedIn[hearer]! < 0) {
          learnedIn[hearer] = cycle;
          learned.push(hearer);
        }
      }
    };
    if (isPush) for (const site of hot) contact(site, chances.partner(cycle, site));
    else
      for (let site = 0; site < sites; site++) {
        const partner = chances.partner(cycle, site);
        if (isHot[partner]) contact(partner, site);
      }
    const still = hot.filter((site) => {
      const { counter, interest } = afterCycle(variant, counters[site]!, useful[site]!, useless[site]!);
      useful[site] = useless[site] = 0;
      counters[site] = counter;
      return interest === "kept" || (interest === "coin" && chances.coin(cycle, site) >= 1 / variant.k);
    });
    known += learned.length;
    hot = [...still, ...learned];
    isHot = new Uint8Array(sites);
    for (const site of hot) isHot[site] = 1;
  }
  const cycles = learnedIn.filter((cycle) => cycle >= 0);
  return {
    residue: 1 - known / sites,
    traffic: sent / sites,
    average: cycles.reduce((sum, cycle) => sum + cycle, 0) / known,
    last: Math.max(...cycles),
    learnedIn,
  };
}
