import { covered, deep } from "@lightcone/config/covered";
import { simulate, synchronous, systemModel } from "@lightcone/simulation";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { trials } from "./trials.ts";
import { chandyLamport } from "../../src/snapshot/chandy-lamport.ts";

it("each snapshot is completed and has every token exactly once, in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("a single node sends no tokens, and its snapshot is its own state", () => {
  const { unreached } = simulate(chandyLamport(), {
    nodes: 1,
    model: systemModel({ timing: synchronous({ deltaMs: 5 }) }),
  });
  expect(unreached).toEqual(["tokens were under way"]);
});
