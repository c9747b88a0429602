import {
  clog,
  constant,
  crash,
  crashRecovery,
  type Fault,
  links,
  partiallySynchronous,
  restart,
  scripted,
  type ScriptLine,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { raft } from "../../src/raft/index.ts";
import { server } from "../fixtures/raft-server.ts";

const model = systemModel({
  timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }),
  links: links({ latency: constant({ ms: 10 }), loss: 0 }),
  failures: crashRecovery({ f: 1 }),
});
const write = (value: number) => ({ f: "write", value });

/** The result of each request, in the order in which they ended. */
function ends(
  nodes: readonly string[],
  lines: readonly ScriptLine[],
  faults: readonly Fault[],
  seed: number,
) {
  const workload = scripted(lines, { patienceMs: 5_000 });
  const run = simulate(raft(), {
    nodes,
    model,
    seed,
    workload,
    faults,
    until: { timeMs: 10_000 },
    trace: false,
  });
  expect(run.violations).toEqual([]);
  return run.history.filter(({ kind }) => kind !== "invoke").map(({ client, kind }) => `${client}: ${kind}`);
}

describe("an administrator", () => {
  it("thesis, §3.10: can transfer leadership to a server that is down without blocking other requests for long", () => {
    const lines = [
      { client: "Ann", atMs: 1_000, at: "B", operation: write(1) }, // B leads
      { client: "Eve", atMs: 1_500, at: "B", operation: { f: "transfer leadership", to: "A" } },
      { client: "Ann", atMs: 5_000, at: "B", operation: write(2) },
    ];
    const faults = [crash("A", { atMs: 1_400 })];
    expect(ends(["A", "B", "C"], lines, faults, 1)).toEqual(["Ann: ok", "Eve: ok", "Ann: ok"]);
  });

  it("thesis, §4.2.2: gets an answer after removing the leader, even if only the leader has the entry and restarts", () => {
    const lines = [
      { client: "Eve", atMs: 1_000, at: "A", operation: { f: "configure", voters: ["B"] } }, // A leads
      { client: "Ann", atMs: 5_000, at: "B", operation: write(1) },
    ];
    const faults = [
      clog("A", "B", { atMs: 1_000, forMs: 100 }),
      crash("A", { atMs: 1_050 }),
      restart("A", { atMs: 1_060 }),
    ];
    expect(ends(["A", "B"], lines, faults, 2)).toEqual(["Eve: ok", "Ann: ok"]);
  });

  const configure = (id: string, ...voters: string[]) =>
    ({ client: "Eve", id, operation: { f: "configure", voters } }) as const;

  it("thesis, §6.3: gets the answer again for a repeated request, but an old request is not performed after a newer one", () => {
    const leader = server("A").leads();
    leader.asked(configure("Eve-1", "A", "B"));
    leader.answeredBy("B");
    leader.asked(configure("Eve-2", "A", "B", "C"));
    leader.answeredBy("B");
    const { log } = leader.state;
    expect(leader.asked(configure("Eve-2", "A", "B", "C"))).toMatchObject([{ type: "reply", id: "Eve-2" }]);
    expect(leader.asked(configure("Eve-1", "A", "B"))).toEqual([]);
    expect(leader.state.log).toEqual(log);
  });

  it("§6: gets an answer even if a snapshot is taken between the two entries of a change", () => {
    const leader = server("A", { compactAfter: 1 }).leads();
    leader.asked(configure("Eve-1", "B"));
    leader.answeredBy("B");
    expect(leader.state.log.entries.at(-1)!.command).toMatchObject({ id: "Eve-1", client: "Eve" });
    expect(leader.answeredBy("B")).toContainEqual({ type: "reply", id: "Eve-1", result: null });
  });

  it("gives a server one vote even if it lists the server several times; more votes would let that server decide alone", () => {
    const leader = server("A").leads();
    leader.asked(configure("Eve-1", "A", "A", "A", "B", "C"));
    expect(leader.state.log.entries.at(-1)!.command).toMatchObject({
      configuration: { voters: ["A", "B", "C"], outgoing: null },
    });
  });

  it("§6: has its change completed by the next leader if the first one fails between the two entries", () => {
    const next = server("B");
    const joint = { voters: ["B", "C"], outgoing: ["A", "B", "C"], learners: [] };
    const command = { type: "Configuration", configuration: joint, id: "Eve-1", client: "Eve" } as const;
    next.hears("A", {
      type: "AppendEntries",
      term: 1,
      previous: { index: 0, term: 0 },
      entries: [{ term: 1, command }],
      commitIndex: 1,
      round: 1,
    });
    next.leads("C");
    next.answeredBy("C");
    expect(next.state.log.entries.at(-1)!.command).toEqual({
      ...command,
      configuration: { ...joint, outgoing: null },
    });
  });
});
