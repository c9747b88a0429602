import { covered, deep } from "@lightcone/config/covered";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { trials } from "./trials.ts";

it("etcd satisfies its properties in random trials", () => {
  const count = deep(8, 3_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});
