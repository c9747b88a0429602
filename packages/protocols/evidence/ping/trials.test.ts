import { covered, deep } from "@lightcone/config/covered";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { completenessTrials, trials } from "./trials.ts";

it("ping suspects no running node in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("ping suspects all crashed nodes in random trials, even if messages are lost or late", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(completenessTrials, { count })).toBeNull();
  covered({ seeds: count });
});
