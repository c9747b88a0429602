import { explore } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import { asynchronous, simulate, storyOf, synchronous, systemModel } from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { type Check, fileTransfer, timesCarried } from "../../src/transfer/index.ts";
import { fileTransferMutants } from "./mutants.ts";

const model = systemModel({ timing: synchronous({ deltaMs: 20 }) });
const explored = { nodes: ["A", "router", "B"], model: systemModel({ timing: asynchronous() }) };

describe("the careful file transfer", () => {
  it("starts again if the last node's checksum differs from the file's", () => {
    const run = simulate(fileTransfer(), { nodes: ["A", "router", "B"], model, seed: 8 });
    expect(storyOf(run)).toMatchInlineSnapshot(`
      "0.000 ms  A  starts  sends File {"copy":{"damagedBy":["disk"]}} to router (at 11.549)
      0.000 ms  router  starts
      0.000 ms  B  starts
      11.549 ms  router  receives File {"copy":{"damagedBy":["disk"]}} from A  sends File {"copy":{"damagedBy":["disk"]}} to B (at 12.900)
      12.900 ms  B  receives File {"copy":{"damagedBy":["disk"]}} from router  sends Written {"copy":{"damagedBy":["disk","link"]}} to A (at 21.891)
      21.891 ms  A  receives Written {"copy":{"damagedBy":["disk","link"]}} from B  sends File {"copy":{"damagedBy":[]}} to router (at 34.977)
      34.977 ms  router  receives File {"copy":{"damagedBy":[]}} from A  sends File {"copy":{"damagedBy":[]}} to B (at 50.411)
      50.411 ms  B  receives File {"copy":{"damagedBy":[]}} from router  sends Written {"copy":{"damagedBy":[]}} to A (at 68.156)
      68.156 ms  A  receives Written {"copy":{"damagedBy":[]}} from B"
    `);
    expect(run.violations).toEqual([]);
  });

  it.each<Check[][]>([[["ends"]], [["ends", "link"]], [["ends", "disk", "link", "transport"]]])(
    "is correct in every execution with the checks %s",
    (checks) => {
      const { verdict, unreached, distinct } = explore(fileTransfer({ checks }), explored);
      expect({ verdict, unreached }).toEqual({ verdict: { kind: "ok" }, unreached: [] });
      covered({ states: distinct });
    },
  );

  it.each(Object.entries(fileTransferMutants()))("fails if %s", (_, { protocol, killedBy }) => {
    const { verdict, distinct } = explore(protocol, explored);
    expect(verdict).toMatchObject({ kind: "illegal", counterexample: { property: killedBy } });
    covered({ states: distinct });
  });

  it("is cheaper if links check, too: they do not forward damaged copies", () => {
    const count = deep(100, 1_000);
    const cost = (checks: Check[]) => {
      const protocol = fileTransfer({ checks, faults: { link: 0.2, memory: 0.01 } });
      const runs = Array.from({ length: count }, (_, i) =>
        simulate(protocol, { nodes: 6, model, seed: i + 1 }),
      );
      return runs.reduce((sum, run) => sum + timesCarried(run), 0) / count;
    };
    expect(cost(["ends"])).toBeGreaterThan(2 * cost(["ends", "link"]));
    covered({ seeds: 2 * count });
  });
});
