import { explore } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import {
  constant,
  drop,
  type Fault,
  links,
  simulate,
  sweep,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { expect, it } from "vitest";
import { lookAside, type Options } from "../../src/look-aside/index.ts";
import { freshness } from "../../src/look-aside/look-aside.ts";
import { mutants } from "./mutants.ts";
import { network, script } from "./runs.ts";

const count = deep(100, 10_000);
const steady = systemModel({
  timing: synchronous({ deltaMs: 5 }),
  links: links({ latency: constant({ ms: 5 }), loss: 0 }),
});
const herd = Array.from({ length: 20 }, (_, index) => ({ at: "AB"[index % 2]!, atMs: index }));

function endOf(options: Partial<Options>, ...faults: Fault[]) {
  const run = simulate(lookAside(options), { ...network, model: steady, faults });
  return Object.fromEntries(run.worldAt(run.trace.length - 1).nodes.map(({ id, state }) => [id, state]));
}

it.each(["for every miss", "one at a time"] as const)(
  "leases %s keep the cache fresh, even if they expire",
  (leases) => {
    const { failed, reached } = sweep(lookAside({ script, leases, leaseMs: 150, ttlMs: 200 }), network, {
      from: 1,
      count,
    });
    expect(failed[freshness]!.hits).toBe(0);
    expect(reached["the cache holds a value"]!.hits).toBeGreaterThan(0);
    covered({ seeds: count });
  },
);

it("a read and a write leave the cache fresh in every order of events, but only with leases", () => {
  const verdictWith = (leases: Options["leases"]) =>
    explore(lookAside({ script: script.slice(0, 2), leases }), { ...network, bounds: { timeouts: 4 } })
      .verdict.kind;
  expect([verdictWith("one at a time"), verdictWith("none")]).toEqual(["ok", "illegal"]);
});

it("one lease at a time turns a herd into one miss, and the other readers get the value too", () => {
  expect(endOf({ script: herd, leases: "for every miss" })).toMatchObject({ cache: { issued: 20 } });
  expect(endOf({ script: herd })).toMatchObject({ cache: { issued: 1 }, B: { value: 10, waiting: 0 } });
});

it("another reader gets a lease if the holder never returns", () => {
  const end = endOf({ script: herd, leaseMs: 100 }, drop("A", "db", { nth: 1 }));
  expect(end).toMatchObject({ cache: { issued: 2, value: 10 } });
});

it.each([
  [null, 10],
  [100, 12],
])("after a lost delete, with the TTL %s, a late read returns %i", (ttlMs, value) => {
  const requests = [
    { at: "A", atMs: 0, write: 12 },
    { at: "B", atMs: 200 },
  ];
  expect(endOf({ script: requests, isWarm: true, ttlMs }, drop("A", "cache", { nth: 1 }))).toMatchObject({
    B: { value },
  });
});

it.each(Object.entries(mutants({ script })))("a property fails if %s", (_, { protocol, killedBy }) => {
  expect(sweep(protocol, network, { from: 1, count: 100 }).failed[killedBy]!.hits).toBeGreaterThan(0);
});
