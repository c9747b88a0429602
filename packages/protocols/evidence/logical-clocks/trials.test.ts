import { covered, deep } from "@lightcone/config/covered";
import { crash, crashStop, simulate, synchronous, systemModel } from "@lightcone/simulation";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { hybridTrials, lamportTrials, vectorTrials } from "./trials.ts";
import { hybrid } from "../../src/logical-clocks/hybrid.ts";
import { lamport } from "../../src/logical-clocks/lamport.ts";
import { vector } from "../../src/logical-clocks/vector.ts";

it("Lamport clocks respect happens-before in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(lamportTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it("vector clocks respect happens-before in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(vectorTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it("hybrid logical clocks respect happens-before in random trials, and stay close to physical time", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(hybridTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it.each([
  ["Lamport's", lamport()],
  ["vector", vector()],
  ["hybrid", hybrid()],
] as const)("a crash has no logical time: %s clocks", (_, protocol) => {
  const { violations } = simulate(protocol as ReturnType<typeof lamport>, {
    nodes: 2,
    model: systemModel({ timing: synchronous({ deltaMs: 10 }), failures: crashStop({ f: 1 }) }),
    faults: [crash("A", { atMs: 5 })],
  });
  expect(violations).toEqual([]);
});
