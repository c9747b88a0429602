import { crash } from "lightcone/simulation";
import { clusterChecks, servers } from "../../checks/cluster.ts";
import {
  append,
  blocked,
  busy,
  cut,
  emptying,
  get,
  losses,
  readingEmptied,
  requests,
} from "../../checks/scripts.ts";
import type { Answer } from "../../checks/views.ts";

export const checks = (answer: Answer) =>
  clusterChecks(answer, {
    "two-failovers": {
      sentence: "a write survives two failovers",
      advice: {
        "not linearizable": "A new backup starts without data. Does the primary send it the whole store?",
      },
      plan: ({ primary, backup, spare }) => ({
        workload: requests([1_010, primary, append("a;")], [3_400, spare, get()]),
        faults: [crash(primary, { atMs: 1_300 }), crash(backup, { atMs: 3_300 })],
      }),
    },
    "sessions-move": {
      sentence: "a retry after two failovers takes effect once",
      advice: {
        "not linearizable":
          "A retry can reach a server that was only a spare at first. Does the transfer include the records that detect retries?",
      },
      plan: ({ primary, backup, spare }) => ({
        workload: requests([1_020, primary, append("a;")], [5_500, spare, get()]),
        faults: [
          blocked(servers, ["c1"], 1_010, 3_400),
          blocked(["c1"], servers, 1_100, 3_400),
          crash(primary, { atMs: 1_300 }),
          crash(backup, { atMs: 3_300 }),
        ],
      }),
    },
    "empty-strings": {
      sentence: 'a transfer includes the key "", and the value ""',
      plan: ({ primary, backup, spare }) => ({
        workload: requests(...emptying(primary), ...readingEmptied(spare, 4_100)),
        faults: [crash(primary, { atMs: 2_000 }), crash(backup, { atMs: 4_000 })],
      }),
    },
    "lost-transfer": {
      sentence: "a transfer ends although its messages are lost for a while",
      advice: {
        "no progress":
          "The copy or its confirmation can get lost. Does the primary repeat it, and does the backup confirm every copy?",
      },
      plan: ({ primary, backup, spare }) => ({
        workload: requests(
          [1_010, primary, append("a;")],
          [2_500, primary, append("b;")],
          [4_000, primary, get()],
        ),
        faults: [
          crash(backup, { atMs: 1_300 }),
          blocked([primary], [spare], 1_300, 2_400),
          blocked([spare], [primary], 2_400, 2_800),
        ],
      }),
    },
    "not-ready": {
      sentence: "a backup without the data does not take over",
      advice: {
        "not linearizable":
          "A backup without the data must not take over. How does the view service know that the transfer of the current view is complete?",
      },
      progress: false,
      plan: ({ primary, backup, spare }) => ({
        workload: requests([1_020, primary, append("a;")], [2_700, spare, get()]),
        faults: [
          cut([primary], [spare], 1_010),
          crash(backup, { atMs: 1_300 }),
          crash(primary, { atMs: 2_600 }),
        ],
      }),
    },
    "dies-in-transfer": {
      sentence: "the primary goes on if the backup dies during the transfer",
      advice: {
        "no progress":
          "A backup can die during its transfer. Does the view service still remove it, so that the primary can go on?",
      },
      plan: ({ primary, backup, spare }) => ({
        workload: requests([1_020, primary, append("a;")], [2_700, primary, append("b;")]),
        faults: [
          cut([primary], [spare], 1_300),
          crash(backup, { atMs: 1_300 }),
          crash(spare, { atMs: 2_600 }),
        ],
      }),
    },
    "busy-transfer": {
      sentence: "three busy clients see one store despite losses and two crashes",
      seeds: 20,
      untilMs: 6_300,
      workload: busy(200),
      plan: ({ primary, backup }, seed) => ({
        faults: [
          ...losses(seed, servers, 1_200, 2_000),
          crash(seed % 2 === 0 ? primary : backup, { atMs: 1_100 }),
          crash(seed % 2 === 0 ? backup : primary, { atMs: 3_100 }),
        ],
      }),
    },
  });
