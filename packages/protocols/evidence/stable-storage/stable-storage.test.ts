import { explore, type ExploreOptions } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import {
  asynchronous,
  constant,
  crash,
  crashRecovery,
  delay,
  durable,
  links,
  restart,
  simulate,
  synchronous,
  systemModel,
  torn,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { oneLeader } from "../../src/stable-storage/election.ts";
import { bank, election, type Voter } from "../../src/stable-storage/index.ts";
import { readme } from "../fixtures/readme.ts";
import { messageFlow } from "../message-flow.ts";
import { bankMutants, electionMutants } from "./mutants.ts";

const failures = crashRecovery({ f: 1 });

/** Every order of events and one crash at any moment, with every disk content that it may leave. */
const elections: ExploreOptions<Voter> = {
  nodes: 3,
  model: systemModel({ timing: asynchronous(), failures }),
  bounds: {
    crashes: 1,
    within: { "terms are at most 1": (nodes) => nodes.every(({ state }) => state.term <= 1) },
  },
};
const payments = {
  nodes: 2,
  model: systemModel({ timing: asynchronous(), failures, storage: torn() }),
  bounds: { crashes: deep(1, 2) },
};

/** B votes for A, restarts, and gets a request from C, which has not heard from A. */
const askedTwice = (protocol: ReturnType<typeof election>) =>
  simulate(protocol, {
    nodes: 3,
    model: systemModel({
      timing: synchronous({ deltaMs: 300 }),
      links: links({ latency: constant({ ms: 10 }) }),
      storage: durable({ write: { afterMs: 20 } }),
      failures,
    }),
    faults: [delay("A", "C", { nth: 1, forMs: 250 }), crash("B", { atMs: 165 }), restart("B", { atMs: 175 })],
    until: { timeMs: 365 },
    seed: 1,
  });

describe("an election", () => {
  it("has one leader per term, because a voter remembers its vote after a restart", () => {
    const run = askedTwice(election());
    expect(run.violations).toEqual([]);
    const note = ({ votes, term }: Voter) => (votes.length > 1 ? `leads in term ${term}` : null);
    expect(readme(import.meta.url)).toContain(messageFlow(run, note));
  });

  it("has two leaders if a voter forgets its vote", () => {
    const { violations } = askedTwice(electionMutants["nothing is on disk"]!.protocol);
    expect(violations.map(({ property }) => property)).toEqual([oneLeader]);
  });

  it("has one leader per term in every order of events, with a crash at any moment", () => {
    const { verdict, unreached, distinct } = explore(election(), elections);
    expect({ verdict, unreached, distinct }).toEqual({
      verdict: { kind: "ok" },
      unreached: [],
      distinct: 3_201,
    });
    covered({ states: distinct });
  });
});

describe("a bank with a write-ahead log", () => {
  it("loses neither money nor payments, with a crash at any moment and any torn write", () => {
    const { verdict, unreached, distinct } = explore(bank(), payments);
    expect({ verdict, unreached }).toEqual({ verdict: { kind: "ok" }, unreached: [] });
    covered({ states: distinct });
  });
});

describe("without one rule about the disk", () => {
  it.each(Object.entries(electionMutants))("an election fails when %s", (_, { protocol, killedBy }) => {
    const { verdict, distinct } = explore(protocol, elections);
    expect(verdict).toMatchObject({ kind: "illegal", counterexample: { property: killedBy } });
    covered({ states: distinct });
  });

  it.each(Object.entries(bankMutants))("a bank fails when %s", (_, { protocol, killedBy }) => {
    const { verdict, distinct } = explore(protocol, payments);
    expect(verdict).toMatchObject({ kind: "illegal", counterexample: { property: killedBy } });
    covered({ states: distinct });
  });
});
