import { covered, deep } from "@lightcone/config/covered";
import {
  crash,
  drop,
  duplicate,
  links,
  perfectClocks,
  simulate,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import {
  bytesCarried,
  careful,
  fallacies,
  incidents,
  naive,
  nodes,
  open,
  report,
} from "../../src/shop/index.ts";
import { readme } from "../fixtures/readme.ts";
import { messageFlow } from "../message-flow.ts";
import { shopMutants } from "./mutants.ts";

const seedsTo = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

describe("the shop", () => {
  it("charges an order once even if payment's answer is lost and the order is repeated", () => {
    const run = open({}, { faults: [drop("payment 1", "front", { nth: 1 })] });
    expect(run.violations).toEqual([]);
    const flow = messageFlow(run, (state) =>
      state.kind === "payment" && state.charges.length > 0 ? `charges ${state.charges.length}` : null,
    );
    expect(readme(import.meta.url)).toContain(flow);
  });

  it("sells everything and charges nothing twice, with lost and duplicated messages and a stock that moves", () => {
    const count = deep(30, 300);
    for (const seed of seedsTo(count)) {
      const faults = [
        crash("stock 1", { atMs: 20 * seed }),
        duplicate("front", "payment 1", { nth: 1, againAfterMs: 100 * seed }),
      ];
      const run = open({ ...careful, visits: 5 }, { loss: 0.05, faults, seed });
      expect(run.violations).toEqual([]);
      expect(report(run)).toMatchObject({ visits: 5, sold: 5, chargedTwice: 0 });
    }
    covered({ seeds: count });
  });

  it.each(Object.entries(shopMutants({ visits: 4 })))("fails if %s", (_, { protocol, killedBy }) => {
    const model = systemModel({
      timing: synchronous({ deltaMs: 20 }),
      clocks: perfectClocks,
      links: links({ loss: 0.2 }),
    });
    const first = seedsTo(100).find((seed) =>
      simulate(protocol, { nodes, model, seed, trace: false }).violations.some(
        ({ property }) => property === killedBy,
      ),
    );
    expect(first, `no seed shows that "${killedBy}" fails`).toBeDefined();
    covered({ seeds: first! });
  });
});

describe("each fallacy can be measured", () => {
  const visits = 20;

  it("reliability: without retries every lost message is a lost sale", () => {
    const network = { loss: 0.05 };
    expect(report(open({ ...naive, visits }, network)).sold).toBeLessThan(visits);
    expect(report(open({ ...careful, visits }, network)).sold).toBe(visits);
  });

  it("latency: requesting photos one by one takes a round trip for each", () => {
    const network = { latencyMs: 50 };
    const pageMs = (window: number) => report(open({ photos: 10, window }, network)).pageMs;
    expect(pageMs(1)).toBeGreaterThan(10 * 100);
    expect(pageMs(10)).toBeLessThan(2 * 55 + 1);
  });

  it("bandwidth: a wider window helps until the link is full", () => {
    const network = { latencyMs: 50, bytesPerMs: 10 };
    const [one, some, more] = [1, 10, 30].map(
      (window) => report(open({ photos: 30, window }, network)).pageMs,
    );
    expect(one).toBeGreaterThan(4 * some!);
    expect(more).toBeGreaterThan(0.9 * some!);
  });

  it("transport cost: cached photos are not sent again", () => {
    const bytes = (caches: boolean) => bytesCarried(open({ visits: 10, photos: 10, caches }));
    expect(bytes(false)).toBeGreaterThan(4 * bytes(true));
  });

  it("every fallacy has an incident with visible effects", () => {
    const all = Object.values(incidents);
    expect(all.map(({ fallacy }) => fallacy).sort()).toEqual([...fallacies].sort());
    const told = Object.entries(incidents).map(([name, { run }]) => {
      const { visits, sold, chargedTwice, pageMs, slowestMs } = report(run());
      return `${name}: ${sold} of ${visits} sold, ${chargedTwice} charged twice; page ${pageMs} ms, order ${slowestMs} ms`;
    });
    expect(told).toMatchInlineSnapshot(`
      [
        "A: 1 of 1 sold, 1 charged twice; page 0 ms, order 64 ms",
        "B: 1 of 1 sold, 0 charged twice; page 834 ms, order 505 ms",
        "C: 1 of 2 sold, 0 charged twice; page 0 ms, order 64 ms",
        "D: 1 of 2 sold, 0 charged twice; page 0 ms, order 63 ms",
        "E: 2 of 2 sold, 0 charged twice; page 0 ms, order 64 ms",
        "F: 1 of 1 sold, 0 charged twice; page 378 ms, order 167 ms",
        "G: 0 of 1 sold, 0 charged twice; page 0 ms, order 0 ms",
        "H: 2 of 2 sold, 0 charged twice; page 21 ms, order 64 ms",
      ]
    `);
  });
});
