import { covered, deep } from "@lightcone/config/covered";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { trials } from "./trials.ts";

it("Cassandra keeps its promises in random trials", () => {
  const count = deep(8, 3_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it.each([
  ["a transaction that was interrupted by another one has time to try again", 2_283],
  ["a read that needs both of two replicas is answered, though one message of five is lost", 3_950],
  ["no client repeats a write for longer than the tombstone of a later deletion is kept", 5_311],
])("%s", (_, from) => {
  expect(firstFailure(trials, { from, count: 1 })).toBeNull();
});
