import { covered, deep } from "@lightcone/config/covered";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { lastingTrials, trials } from "./trials.ts";

const all = [trials, lastingTrials].map((declaration) => [declaration.name, declaration] as const);

it.each(all)("%s keeps its promises in random trials", (_, declaration) => {
  const count = deep(150, 10_000); // one transaction is a short run, which few faults hit
  expect(firstFailure(declaration, { count })).toBeNull();
  covered({ seeds: count });
});

it("Paxos Commit ends with two of five acceptors down, though 34 inquiries may bring no outcome", () => {
  expect(firstFailure(lastingTrials, { from: 3_786, count: 1 })).toBeNull();
  covered({ seeds: 1 });
});
