import { covered, deep } from "@lightcone/config/covered";
import { expect, it } from "vitest";
import { standardRules } from "../../src/spanner/rules.ts";
import { spanner } from "../../src/spanner/spanner.ts";
import { firstFailure } from "../trials/first-failure.ts";
import { strictSerializability } from "./client-history.ts";
import { trials } from "./trials.ts";

it("Spanner keeps its properties in random trials", () => {
  const count = deep(10, 3_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("a duplicated read request would restore lost locks if the rule accepted any lock", () => {
  const rules = { ...standardRules, areSameLocks: () => true };
  const broken = { ...trials, protocol: (options: Parameters<typeof spanner>[0]) => spanner(options, rules) };
  expect(firstFailure(broken, { from: 85, count: 5, shrinkLimit: 1 })).toContain(strictSerializability);
});
