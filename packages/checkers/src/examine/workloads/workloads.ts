import type { WorkloadName } from "../options.ts";
import type { CheckedReport } from "../report.ts";
import type { Judged } from "./check.ts";
import { judgeCounter, judgeSet } from "./convergence.ts";
import { judgeKafka } from "./kafka.ts";
import { judgeVisibility } from "./progress.ts";
import type { Request } from "./requests.ts";
import { type Shape, shapes } from "./shapes.ts";
import { judgeEcho, judgeIds } from "./single-replies.ts";

export type Workload = {
  readonly model: CheckedReport["model"];
  readonly requests: Readonly<Record<string, Shape>>;
  /** The requests without which a history proves nothing. */
  readonly needed: readonly string[];
  /** The request that changes the data, if Maelstrom ends the test with final reads. */
  readonly update?: string;
  /** Checks the promises other than linearizability, isolation and progress. */
  readonly judge?: (requests: readonly Request[]) => Judged;
};

const setWith = (update: string): Workload => ({
  model: "set",
  requests: { [update]: {}, read: shapes.setRead },
  needed: [update, "read"],
  update,
  judge: judgeSet,
});

const counter: Workload = {
  model: "counter",
  requests: shapes.counter,
  needed: ["add", "read"],
  update: "add",
  judge: judgeCounter,
};

export const workloads: Readonly<Record<WorkloadName, Workload>> = {
  echo: { model: "echo", requests: { echo: {} }, needed: ["echo"], judge: judgeEcho },
  "unique-ids": { model: "unique-ids", requests: { generate: {} }, needed: ["generate"], judge: judgeIds },
  broadcast: setWith("broadcast"),
  "g-set": setWith("add"),
  "g-counter": counter,
  "pn-counter": counter,
  "lin-kv": { model: "cas-register", requests: shapes.keyValue, needed: ["write", "read"] },
  "txn-list-append": {
    model: "list-append",
    requests: shapes.lists,
    needed: ["txn"],
    judge: judgeVisibility,
  },
  "txn-rw-register": {
    model: "rw-register",
    requests: shapes.registers,
    needed: ["txn"],
    judge: judgeVisibility,
  },
  kafka: {
    model: "kafka",
    requests: shapes.kafka,
    needed: ["send", "poll"],
    update: "send",
    judge: judgeKafka,
  },
};
