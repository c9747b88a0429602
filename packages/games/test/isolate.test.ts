import { momentAt, stagingOf, storyOf } from "@lightcone/diagrams/scene";
import { model } from "@lightcone/diagrams/test/scenes";
import { defineProtocol, effects, executionOf, simulate } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { itemsOf } from "../src/rules/menus.ts";

const { send } = effects();

/** The shop calls only the bank, so the other servers are drawn only if they have something to show. */
function listMenuOfShop(view) {
  const protocol = defineProtocol({
    name: "shop",
    init: ({ self }) => (self === "shop" ? [0, send("bank", { type: "Call" })] : [0]),
    onMessage: { Call: (calls) => [calls + 1] },
  });
  const run = simulate(protocol, { nodes: ["shop", "catalog", "stock", "bank"], model }).drawn({ view });
  const staging = stagingOf(executionOf(run));
  const moment = momentAt(staging, storyOf(staging).steps[0], { since: null, subject: null });
  return { drawn: staging.servers.length, items: itemsOf(staging, moment, { kind: "node", node: 0 }) };
}

test("a server that is not drawn is out of reach for one that the reader isolates", () => {
  const all = listMenuOfShop((calls) => ({ calls }));
  const some = listMenuOfShop((calls) => (calls > 0 ? { calls } : {}));
  expect([all.drawn, some.drawn]).toEqual([4, 2]);
  expect(all.items.map(({ name }) => name)).toContain("Cut shop off");
  expect(some.items).toEqual(all.items);
});
