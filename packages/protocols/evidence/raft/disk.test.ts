import {
  constant,
  crash,
  crashRecovery,
  type Fault,
  isolate,
  lieAboutSync,
  links,
  partiallySynchronous,
  restart,
  scripted,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { expect, it } from "vitest";
import { server } from "../fixtures/raft-server.ts";
import { raft } from "../../src/raft/index.ts";
import { leaderCompleteness, stateMachineSafety } from "../../src/raft/properties.ts";

const write = (n: number) => ({ client: "Ann", id: `Ann-${n}`, operation: { f: "write", value: n } });

it("thesis, §10.2.1: a leader sends an entry only once it is on its own disk, because the leader counts its own copy", () => {
  const leader = server("A", { batch: 1 }).leads();
  leader.asked(write(1));
  leader.asked(write(2)); // the disk is slow and has not written it yet
  const followUp = leader.hears("B", {
    type: "AppendEntriesReply",
    term: 1,
    success: true,
    index: 2,
    round: 2,
  });
  expect(followUp.map(({ type }) => type)).toEqual(["reply", "sync", "send"]);
});

/** B leads and writes x with A alone, and A crashes. Then B is cut off, and A and C elect a new leader. */
const afterACrash = (...more: readonly Fault[]) =>
  simulate(raft(), {
    nodes: 3,
    model: systemModel({
      timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }),
      links: links({ latency: constant({ ms: 10 }), loss: 0 }),
      failures: crashRecovery({ f: 1 }),
    }),
    workload: scripted([{ client: "Ann", atMs: 1_000, at: "B", operation: { f: "write", value: "x" } }]),
    faults: [
      isolate("C", { atMs: 990, forMs: 110 }),
      crash("A", { atMs: 1_100, disk: "synced" }),
      restart("A", { atMs: 1_101 }),
      isolate("B", { atMs: 1_100 }),
      ...more,
    ],
    seed: 1,
    until: { timeMs: 5_000 },
  });

it("one disk that lies about sync is enough to elect a leader that lacks a committed entry", () => {
  const honest = afterACrash();
  const lying = afterACrash(lieAboutSync("A", { atMs: 900, forMs: 500, outsideModel: true }));
  for (const { history } of [honest, lying])
    expect(history.at(-1)).toMatchObject({ client: "Ann", kind: "ok" });
  expect(honest.violations).toEqual([]);
  expect(lying.violations.map(({ property }) => property)).toEqual([
    leaderCompleteness, // then the new leader's empty entry takes the place of the lost one
    stateMachineSafety,
  ]);
});
