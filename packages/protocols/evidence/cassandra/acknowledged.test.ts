import {
  constant,
  delay,
  drop,
  links,
  partiallySynchronous,
  partition,
  type ScriptLine,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { expect, it } from "vitest";
import { cassandra, type Options, scripted } from "../../src/cassandra/index.ts";
import { patientClients } from "./patient-clients.ts";

const model = systemModel({
  timing: partiallySynchronous({ gstMs: 0, deltaMs: 300 }),
  links: links({ latency: constant({ ms: 5 }), loss: 0 }),
});

it("a data center keeps its own acknowledged writes, and need not have those of the other one", () => {
  const options: Partial<Options> = {
    consistency: "LOCAL_QUORUM",
    dataCenters: { east: ["A"], west: ["B"] },
    replicationFactor: 1,
    commitLog: "batch",
  };
  const run = simulate(cassandra(options), {
    nodes: 2,
    model,
    workload: scripted([
      { client: "Ann", atMs: 10, at: "A", operation: { f: "write", key: "x", value: "new", timestamp: 2 } },
      { client: "Bob", atMs: 50, at: "B", operation: { f: "write", key: "x", value: "old", timestamp: 1 } },
    ]),
    faults: [partition({ groups: [["A"], ["B"]] }, { atMs: 0, forMs: null })],
    until: { timeMs: 100 },
  });
  expect(run.history.map(({ client, kind }) => `${client} ${kind}`)).toEqual([
    "Ann invoke",
    "Ann ok",
    "Bob invoke",
    "Bob ok",
  ]);
  expect(run.violations).toEqual([]);
});

/** A row is written at QUORUM and deleted at ONE. The tombstone's grace period is over after a second. */
const deletedAtOne: readonly ScriptLine[] = [
  { client: "Ann", atMs: 10, at: "A", operation: { f: "write", key: "x", value: "milk" } },
  { client: "Ann", atMs: 100, at: "A", operation: { f: "delete", key: "x", consistency: "ONE" } },
];

it("a deletion replaces a write that was acknowledged at another level, even after compaction has removed the tombstone", () => {
  const run = simulate(cassandra({ gcGraceMs: 1_000, compactionMs: 500 }), {
    nodes: 3,
    model,
    workload: scripted(deletedAtOne),
    until: { timeMs: 2_000 },
  });
  const { nodes } = run.worldAt(run.metrics.events - 1);
  expect(nodes.map(({ state }) => state!.table)).toEqual([{}, {}, {}]);
  expect(run.violations).toEqual([]);
});

/**
 * Ann asks A, then B, then A again. B stores her first request, but A learns this only after her third try, which never
 * reaches B.
 */
it("a repeated deletion is kept if a replica has stored one of its tries", () => {
  const run = simulate(cassandra({ consistency: "ALL", commitLog: "batch", timeoutMs: 100 }), {
    nodes: 2,
    model,
    workload: patientClients({
      clients: ["Ann"],
      operations: 1,
      make: () => ({ f: "delete", key: "x" }),
      think: { afterMs: 100 },
      patienceMs: 120,
    }),
    faults: [delay("B", "A", { nth: 1, forMs: 240 }), drop("B", "A", { nth: 2 }), drop("A", "B", { nth: 2 })],
    until: { timeMs: 400 },
  });
  const { nodes } = run.worldAt(run.metrics.events - 1);
  const tombstone = (deletedAtMs: number) => ({ x: { "": { timestamp: 100_000, deletedAtMs } } });
  expect(run.history.at(-1)).toMatchObject({ kind: "ok" });
  expect(nodes.map(({ state }) => state!.table)).toEqual([tombstone(345), tombstone(225)]);
  expect(run.violations).toEqual([]);
});
