import {
  closedLoop,
  crash,
  crashRecovery,
  lossy,
  partiallySynchronous,
  restart,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { etcd } from "../../src/etcd/etcd.ts";
import type { Operation } from "../../src/etcd/operations.ts";
import { steady } from "../steady.ts";
import { watchers } from "./watcher.ts";

/** The requests of the run in the README: one client sends them one after the other. */
const requests: readonly Operation[] = [
  { f: "put", key: "x", value: "old" },
  { f: "grant", ttlMs: 500 },
  {
    f: "txn",
    compare: [{ key: "x", target: "value", is: "=", than: "old" }],
    then: [
      { f: "put", key: "x", value: "new" },
      { f: "put", key: "lock", value: "c1", lease: 1 },
    ],
    else: [],
  },
  { f: "get", key: "x", revision: 2 },
  { f: "watch", from: 4 },
  { f: "compact", revision: 3 },
  { f: "get", key: "x", revision: 2 },
];

export const story = () =>
  simulate(etcd(), {
    nodes: 3,
    model: steady(10),
    workload: closedLoop({
      clients: 1,
      operations: requests.length,
      mix: [{ operation: (n: number) => requests[n - 1] }],
      timeoutMs: 1_500,
      retries: 5,
    }),
    seed: 1,
    until: { timeMs: 4_000 },
  });

const model = systemModel({
  timing: partiallySynchronous({ gstMs: 500, deltaMs: 20 }),
  failures: crashRecovery({ f: 1 }),
  links: lossy({ probability: 0.05 }),
});

/** The runs whose fingerprints are recorded. */
export const runs = {
  "two clients watch and write, one server crashes": (seed: number) =>
    simulate(etcd(), {
      nodes: 3,
      model,
      workload: watchers({ clients: 2, writes: 12 }),
      faults: [crash("A", { atMs: 1_500 + 50 * seed }), restart("A", { atMs: 4_000 })],
      seed,
      until: { timeMs: 6_000 },
    }),
};
