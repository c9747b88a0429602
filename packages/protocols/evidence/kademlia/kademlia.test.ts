import { covered, deep } from "@lightcone/config/covered";
import { crash, crashStop, simulate, synchronous, systemModel } from "@lightcone/simulation";
import { expect, it } from "vitest";
import { type Handlers, withHandlers } from "../../src/shared/changed-handlers.ts";
import { foundAfterOutage, kademlia } from "../../src/kademlia/index.ts";
import { bucketOf, idOf } from "../../src/kademlia/kademlia.ts";
import { growth, type Kademlia } from "./runs.ts";

const model = systemModel({ timing: synchronous({ deltaMs: 10 }), failures: crashStop({ f: 1 }) });
const atEnd = (run: ReturnType<typeof growth>) => run.worldAt(run.metrics.events - 1).nodes;

it("a network that grew by joins finds every value, keeps at most k contacts in a bucket, and falls silent", () => {
  const seeds = deep(3, 300);
  for (let seed = 1; seed <= seeds; seed++) {
    const run = growth(seed);
    expect(run.metrics.events).toBeLessThan(2_000);
    for (const { id, state } of atEnd(run)) {
      expect(state!.found, `seed ${seed}`).toHaveLength(1);
      const buckets = state!.contacts.map((other) => bucketOf(idOf(id), other)).sort();
      expect(buckets.filter((bucket, i) => bucket === buckets[i + 3])).toEqual([]);
    }
  }
  covered({ seeds });
});

it.each<[string, (protocol: Kademlia) => Handlers<Kademlia>]>([
  ["does not look itself up", () => ({ onTimer: { join: (state) => [state] } })],
  [
    "ignores the contacts in an answer",
    ({ onMessage }) => ({
      onMessage: {
        Nodes: (state, answer, context) => onMessage.Nodes(state, { ...answer, nodes: [] }, context),
      },
    }),
  ],
])("lookups fail if a node %s", (_, handlers) => {
  const run = growth(1, (protocol) => withHandlers(protocol, handlers(protocol)));
  expect(atEnd(run).some(({ state }) => state!.found.length === 0)).toBe(true);
});

it("a full bucket takes a newcomer only in place of a dead contact", () => {
  const protocol = kademlia({ joins: { N1111: { atMs: 5, via: "N0001" } } });
  const [alive, dead] = [[], [crash("N1000", { atMs: 1 })]].map(
    (faults) =>
      new Set(
        atEnd(simulate(protocol, { nodes: ["N0001", "N1000", "N1010", "N1111"], model, faults }))[0]!.state!
          .contacts,
      ),
  );
  expect([alive, dead]).toEqual([new Set([0b1000, 0b1010]), new Set([0b1010, 0b1111])]);
});

it("with 60% of the nodes down, k = 20 finds every value and k = 2 does not", { tags: "deep" }, () => {
  const seeds = 20;
  for (let seed = 1; seed <= seeds; seed++) {
    expect(foundAfterOutage({ k: 20, down: 60, seed })).toBe(100);
    expect(foundAfterOutage({ k: 2, down: 60, seed })).toBeLessThan(80);
  }
  covered({ seeds });
});

it("explains bad names and numbers", () => {
  expect(() => simulate(kademlia(), { nodes: 3, model })).toThrow('like "N0001"');
  expect(() => foundAfterOutage({ k: 0, down: 1 })).toThrow("k = 0");
});
