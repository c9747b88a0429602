import { earlierTimes } from "./reductions/earlier.ts";
import { earlierEnd, endAtDeadline, roughEnd, tightEnd } from "./reductions/end.ts";
import { shorterEpisode } from "./reductions/episode.ts";
import { fewerRepairs, weakerFaults } from "./reductions/faults.ts";
import { lessChance } from "./reductions/less-chance.ts";
import { nameMessages } from "./reductions/named-messages.ts";
import { fewerNodes, plainNames } from "./reductions/nodes.ts";
import { shorterRests } from "./reductions/rests.ts";
import { smallSeed } from "./reductions/seed.ts";
import { fewerVersions } from "./reductions/versions.ts";
import { lessWork } from "./reductions/workload.ts";
import { calmerLinks, fewerDisruptions } from "./reductions/disruptions.ts";
import type { Search } from "./search.ts";

type Reduction = (search: Search) => void;

/** In this order, because later reductions need fewer replays once earlier ones have removed most of the run. */
const all: readonly Reduction[] = [
  lessChance,
  fewerDisruptions,
  fewerRepairs,
  fewerVersions,
  fewerNodes,
  lessWork,
  weakerFaults,
  earlierEnd,
  smallSeed,
  earlierTimes,
  plainNames,
  nameMessages,
];

/** Nodes may have roles, and a service may need a certain number of them. */
const ofCluster = [fewerNodes, fewerVersions, plainNames];

const without = (...left: readonly Reduction[]) => all.filter((each) => !left.includes(each));

const reductionsOf = {
  everything: all,
  "not the nodes": [
    shorterRests,
    shorterEpisode,
    fewerDisruptions,
    ...without(...ofCluster, smallSeed),
  ].flatMap((reduction) => [tightEnd, reduction]),
  "neither nodes nor times": without(...ofCluster, earlierTimes),
  "only faults": [endAtDeadline, calmerLinks, fewerDisruptions],
} satisfies Record<string, readonly Reduction[]>;

/** Makes the run of a search smaller until no reduction helps or the search is over. */
export function reduce(search: Search, scope: keyof typeof reductionsOf): void {
  const reductions = reductionsOf[scope];
  if (scope === "only faults") return reduceUntilStable(search, reductions);
  roughEnd(search);
  reduceUntilStable(search, reductions);
  while (search.mostEvents > search.size.events && !search.isOver) {
    search.mostEvents = search.size.events; // the same value as if the result were shrunk again, which must change nothing
    reduceUntilStable(search, reductions);
  }
}

function reduceUntilStable(search: Search, reductions: readonly Reduction[]): void {
  let idle = 0;
  for (let i = 0; idle < reductions.length && !search.isOver; i++) {
    const { kept } = search;
    reductions[i % reductions.length]!(search);
    idle = search.kept === kept ? idle + 1 : 0;
  }
}
