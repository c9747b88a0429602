import { casRegister, checkLinearizability } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import {
  closedLoop,
  constant,
  links,
  partiallySynchronous,
  partition,
  perfectClocks,
  simulate,
  skew,
  systemModel,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { server } from "../fixtures/raft-server.ts";
import { mutants, type Options, raft, type Rules } from "../../src/raft/index.ts";

const model = systemModel({
  timing: partiallySynchronous({ gstMs: 10_000, deltaMs: 2 }),
  links: links({ latency: constant({ ms: 1 }) }),
  clocks: perfectClocks,
});
const workload = closedLoop({
  clients: 3,
  operations: 45,
  think: { afterMs: 10 },
  timeoutMs: 100, // if clients give up sooner, more writes have unknown results, and each one doubles the checker's work
  mix: [
    {
      operation: (n: number, client: string) =>
        client === "c1" ? { f: "read" } : { f: "write", value: `${client} ${n}` },
    },
  ],
});
const cutOff = partition({ groups: [["A"], ["B", "C"]] }, { atMs: 400 });
/** More than any bound on drift allows: A believes in its lease for 250 ms too long. */
const clockFallsBack = skew("A", { atMs: 399, byMs: -250, outsideModel: true });

/** The seeds with a stale read. In some of them A leads and is cut off, but c1 still asks it. */
function staleIn(options: Partial<Options>, faults = [cutOff], rules?: Rules): readonly number[] {
  const protocol = raft({ checkQuorum: true, electionMs: [150, 170], ...options }, rules);
  const seeds = deep(
    [5, 6, 7],
    Array.from({ length: 12 }, (_, i) => i + 1),
  );
  covered({ seeds: seeds.length });
  return seeds.filter((seed) => {
    const options = { nodes: 3, model, workload, faults, seed, until: { timeMs: 800 }, trace: false };
    return checkLinearizability(casRegister, simulate(protocol, options).history).kind !== "ok";
  });
}

it("a cluster of one server answers reads", () => {
  const run = simulate(raft(), { nodes: 1, model, workload, until: { timeMs: 800 } });
  expect(
    run.history.some(({ kind, operation }) => kind === "ok" && (operation as { f: string }).f === "read"),
  ).toBe(true);
});

describe("reads that bypass the log (thesis, §6.4)", () => {
  it("are stale if a leader that is cut off answers without asking the others", () => {
    const { rules } = mutants["a leader reads without asking whether it still is one"]!;
    expect(staleIn({}, [cutOff], rules)).not.toEqual([]);
  });

  it("are linearizable after a round of messages, whatever clocks do", () => {
    expect(staleIn({ reads: "readIndex" }, [cutOff, clockFallsBack])).toEqual([]);
  });

  it("are linearizable under a lease while clocks keep their bound, and stale if one breaks it", () => {
    expect(staleIn({ reads: "lease" })).toEqual([]);
    expect(staleIn({ reads: "lease" }, [cutOff, clockFallsBack])).toEqual([5, 7]);
  });
});

describe("a lease (thesis, §6.4.1)", () => {
  const read = (n: number) => ({ client: "Ann", id: `Ann-${n}`, operation: { f: "read" } });
  const isAnswered = (effects: readonly { readonly type: string }[]) =>
    effects.some(({ type }) => type === "reply");

  it("ends when the leader tells another server to take over", () => {
    const leader = server("A", { reads: "lease" }).leads();
    expect(isAnswered(leader.asked(read(1)))).toBe(true);
    leader.asked({ client: "Eve", id: "Eve-1", operation: { f: "transfer leadership", to: "B" } });
    expect(isAnswered(leader.asked(read(2)))).toBe(false);
  });

  it.each([{}, { checkQuorum: false }])(
    "is respected by servers that hear from the leader, and by one that has just restarted (%o)",
    (options) => {
      const voter = server("B", { reads: "lease", ...options });
      const vote = { type: "RequestVote", term: 2, last: { index: 9, term: 1 }, isTransfer: false } as const;
      const previous = { index: 0, term: 0 };
      voter.hears("A", { type: "AppendEntries", term: 1, previous, entries: [], commitIndex: 0, round: 1 });
      expect(voter.hears("C", vote)).toEqual([]);
      voter.restarts();
      expect(voter.hears("C", vote)).toEqual([]);
    },
  );
});
