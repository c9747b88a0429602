import { explore } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import { describe, expect, it } from "vitest";
import {
  standardRules,
  type Certificate,
  deposed,
  equivocation,
  type Rules,
  takeover,
  viewOf,
} from "../../src/pbft/index.ts";
import { committedStays, oneCertificate, oneOrder } from "../../src/pbft/properties.ts";
import { counterexampleOf } from "../fixtures/counterexample.ts";

type Scene = ReturnType<typeof equivocation | typeof deposed | typeof takeover>;

const explored = ({ protocol, options }: Scene) =>
  explore(protocol, { ...options, limits: { states: 200_000 } });

/** Expects that no property is violated, and that the exploration is complete. */
function isSafe(scene: Scene, states: number) {
  const { verdict, complete, unreached, distinct } = explored(scene);
  expect([verdict.kind, complete, unreached, distinct]).toEqual(["ok", true, [], states]);
  covered({ states: distinct });
}

const breaks = (scene: Scene) => {
  const { property, steps } = counterexampleOf(explored(scene));
  return [property, steps];
};
const without = (broken: Partial<Rules>): Rules => ({ ...standardRules, ...broken });

describe("every order of events in the first view, whose primary gives one number to two requests", () => {
  const oneOfFour = { replicas: 4, traitors: ["A"] };

  it.each([
    ["sends either to anyone", [], 19_883],
    ["also commits one of them", ["x"], 159_064],
  ] as const)("and %s", { tags: "deep" }, (_, votesFor, states) =>
    isSafe(equivocation({ ...oneOfFour, votesFor }), states),
  );

  it.each([
    ["a certificate needs more than 2f replicas", { quorum: (n: number, f: number) => n - f - 1 }, 2],
    ["a backup must not take a second proposal", { accepts: () => true }, 6],
    ["a vote for one request must not count for another", { matches: () => true }, 4],
  ])("shows that %s", (_, broken, steps) => {
    expect(breaks(equivocation(oneOfFour, without(broken)))).toEqual([oneCertificate, steps]);
  });

  it.each([
    ["f of 3f replicas", { replicas: 3, traitors: ["A"] }, 2],
    ["f + 1 of 3f + 1", { replicas: 4, traitors: ["A", "B"] }, 4],
  ])("shows that %s are too many", (_, group, steps) => {
    expect(breaks(equivocation({ ...group, votesFor: ["x", "y"] }))).toEqual([oneCertificate, steps]);
  });
});

describe("every order of events when the primary is replaced, and one replica knows what was prepared", () => {
  it("keeps one order", () => isSafe(deposed(), 18_054));

  it("shows that a prepared request must wait for commits", () => {
    expect(breaks(deposed(without({ waitsForCommits: false })))).toEqual([oneOrder, 8]);
  });
});

describe("every order of events in a third view, after two that left different certificates", () => {
  const search = { hasCommitted: deep(true, false) };
  it("keeps what was committed", () => isSafe(takeover(undefined, search), deep(17_799, 72_344)));

  const oldest = (known: readonly Certificate[]) =>
    known.toSorted((one, other) => viewOf(one) - viewOf(other))[0]?.proposal.request ?? null;
  const executed: Rules["tells"] = ({ prepared, service }) =>
    Object.values(prepared).filter(({ proposal }) => proposal.vote.value.seq <= service.seq);

  it.each([
    ["the latest certificate must count", { takesOver: oldest }, 6],
    ["replicas must also report requests that they have not executed", { tells: executed }, 6],
  ])("shows that %s", (_, broken, steps) => {
    expect(breaks(takeover(without(broken), { hasCommitted: true }))).toEqual([committedStays, steps]);
  });
});
