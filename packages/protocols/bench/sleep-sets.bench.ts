/** Explores three unrelated protocols with and without sleep sets, in states per second of CPU time. */
import { explore } from "@lightcone/checkers";
import { race } from "@lightcone/config/bench";
import { asynchronous, perfectClocks, systemModel } from "@lightcone/simulation";
// eslint-disable-next-line @nx/enforce-module-boundaries -- no public option turns sleep sets off
import { ProtocolSpace } from "../../checkers/src/explore/protocol/protocol-space.ts";
import { networkTime } from "../src/clock-sync/network-time.ts";
import { changRoberts } from "../src/ring-election/index.ts";
import * as shop from "../src/shop/index.ts";

const options = {
  model: systemModel({ timing: asynchronous(), clocks: perfectClocks }),
  bounds: { clockReadingsMs: [0] },
  limits: { states: 200_000 },
};
const searches = {
  "Ring election": () =>
    explore(changRoberts({ numbers: [2, 4, 8, 1, 10, 7, 3, 9, 6, 5] }), { ...options, nodes: 10 }),
  "Network time": () => explore(networkTime(), { ...options, nodes: 3 }),
  Shop: () =>
    explore(shop.shop({ ...shop.careful, visits: 1, photos: 1 }), { ...options, nodes: shop.nodes }),
};
const inCpuTime = { nowMs: () => process.cpuUsage().user / 1_000, print: console.log };

for (const [name, search] of Object.entries(searches)) {
  const withSleepSets = (value: boolean) => () => {
    Object.defineProperty(ProtocolSpace.prototype, "hasSleepSets", { value });
    return search().distinct;
  };
  console.log(name);
  race({ baseline: withSleepSets(false), "sleep sets": withSleepSets(true) }, {}, inCpuTime);
}
