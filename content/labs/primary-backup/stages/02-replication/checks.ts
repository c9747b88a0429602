import { crash } from "lightcone/simulation";
import { clusterChecks, settledMs, travels, withoutTakeover } from "../../checks/cluster.ts";
import {
  append,
  blocked,
  busy,
  clients,
  cut,
  emptying,
  get,
  losses,
  put,
  readingEmptied,
  requests,
} from "../../checks/scripts.ts";
import type { Answer } from "../../checks/views.ts";

const nodes = ["A", "B", "V"];

export const checks = (answer: Answer) =>
  clusterChecks(answer, {
    serves: {
      sentence: "clients can put, append and get, whichever server they ask first",
      advice: {
        "no progress": "Does the primary reply to every request, and does the backup redirect clients to it?",
      },
      nodes,
      plan: ({ primary, backup }) => ({
        workload: requests(
          [1_010, primary, put("a;")],
          [1_100, backup, append("b;")],
          [1_400, primary, get()],
          [1_500, backup, get("y")],
        ),
      }),
    },
    failover: {
      sentence: "a write survives the crash of the primary",
      advice: {
        "not linearizable":
          "After a failover, only the backup's data is left. Does the primary forward every write, and does the backup apply it?",
        "no progress":
          "After this failover, there is no backup to confirm anything. Does the new primary take over, and work alone?",
      },
      nodes,
      wrong: withoutTakeover(answer),
      plan: ({ primary, backup }) => ({
        workload: requests([1_010, primary, append("a;")], [1_400, backup, get()]),
        faults: [crash(primary, { atMs: 1_300 })],
      }),
    },
    "backup-first": {
      sentence: "no client learns of a write before the backup has it",
      advice: {
        "not linearizable":
          "The primary can crash at any time. Does it wait for the backup's confirmation before any client learns of a write?",
      },
      nodes,
      plan: ({ primary, backup }) => ({
        workload: requests([1_020, primary, append("a;")], [1_100, primary, get()], [1_400, backup, get()]),
        faults: [
          cut([primary], [backup], 1_010),
          blocked(["c1"], nodes, 1_100, 3_500),
          crash(primary, { atMs: 1_300 }),
        ],
      }),
    },
    "retry-waits": {
      sentence: "a retry is not answered before the backup has the write either",
      advice: {
        "not linearizable":
          "A retry can arrive while its write is still unconfirmed. Does its answer wait for the backup too?",
      },
      nodes,
      plan: ({ primary, backup }) => ({
        workload: requests(
          [1_020, primary, append("a;")],
          [1_060, primary, put("b;", "y")],
          [3_000, backup, get()],
          [3_000, backup, get("y")],
        ),
        faults: [cut([primary], [backup], 1_010), crash(primary, { atMs: 1_900 })],
      }),
    },
    "empty-strings": {
      sentence: '"" is a key, a value and a result like any other',
      advice: {
        "not linearizable":
          'JavaScript treats "" as false. Does an if or an || mistake an empty key or value for a missing one?',
      },
      nodes,
      plan: ({ primary, backup }) => ({
        workload: requests(
          ...emptying(primary),
          ...readingEmptied(primary, 1_900),
          ...readingEmptied(backup, 2_400),
        ),
        faults: [blocked(nodes, ["c6"], 1_890, 2_000), crash(primary, { atMs: 2_300 })],
      }),
    },
    "lost-forward": {
      sentence: "a write ends although messages between the servers are lost",
      advice: {
        "no progress":
          "A forwarded write or its confirmation can get lost. Does the primary repeat it, and does the backup confirm it again?",
      },
      nodes,
      plan: ({ primary, backup }) => ({
        workload: requests([1_020, primary, append("a;")], [2_000, primary, get()]),
        faults: [blocked([primary], [backup], 1_010, 1_200), blocked([backup], [primary], 1_200, 1_500)],
      }),
    },
    alone: {
      sentence: "the primary goes on alone if the backup crashes",
      advice: {
        "no progress":
          "A dead backup confirms nothing. Does the primary finish its waiting requests when the view has no backup?",
      },
      nodes,
      plan: ({ primary, backup }) => ({
        workload: requests([1_020, primary, append("a;")], [2_200, primary, get()]),
        faults: [crash(backup, { atMs: 1_010 })],
      }),
    },
    "retry-after-failover": {
      sentence: "a retry at the next primary takes effect once",
      advice: {
        "not linearizable":
          "A retry can reach the next primary. Does the backup also keep the records that detect retries?",
      },
      nodes,
      plan: ({ primary, backup }) => ({
        workload: requests([1_020, primary, append("a;")], [3_000, backup, get()]),
        faults: [blocked(nodes, ["c1"], 1_010, 1_200), crash(primary, { atMs: 1_200 })],
      }),
    },
    "only-operations": {
      sentence: "old values stay where they are",
      nodes,
      plan: ({ primary }) => ({
        workload: requests([1_010, primary, put("a large file", "y")], [2_500, primary, append("a;")]),
      }),
      wrong: travels("a large file", 2_400),
    },
    "same-order": {
      sentence: "three busy clients see one store despite losses and a failover",
      advice: {
        "not linearizable":
          "The backup must apply every write once, in the primary's order. Can a repeated message or confirmation count for another write?",
      },
      nodes,
      seeds: 20,
      untilMs: 5_200,
      plan: ({ primary }, seed) => ({
        workload: busy(seed % 4 === 1 ? 30 : 150),
        faults: [
          cut(clients, nodes, 0, settledMs + 1),
          ...losses(seed, ["A", "B"], 1_100, 2_000),
          crash(primary, { atMs: 2_000 }),
        ],
      }),
    },
  });
