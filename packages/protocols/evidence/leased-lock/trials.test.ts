import { covered, deep } from "@lightcone/config/covered";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { timelyTrials, trials } from "./trials.ts";

const all = [trials, timelyTrials].map((declaration) => [declaration.name, declaration] as const);

it.each(all)("%s satisfies its properties in random trials", (_, declaration) => {
  const count = deep(50, 10_000);
  expect(firstFailure(declaration, { count })).toBeNull();
  covered({ seeds: count });
});

it("a lease that is longer because the server's clock jumped does not block other clients forever", () => {
  expect(firstFailure(trials, { from: 4_040, count: 1 })).toBeNull();
  covered({ seeds: 1 });
});
