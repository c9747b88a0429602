import { crash, links } from "lightcone/simulation";
import { clusterChecks, model } from "../../checks/cluster.ts";
import { append, busy, cut, get, requests, suspicions } from "../../checks/scripts.ts";
import type { Answer } from "../../checks/views.ts";

const calmAtMs = 4_600;
const stormy = { workload: busy(300), calmAtMs, untilMs: 8_000, shrink: true };
const echoing = links({
  ...model.links,
  duplication: 0.8,
  stragglers: { share: 0.3, betweenMs: [20, 1_500] },
  calmAtMs: 3_500,
});

export const checks = (answer: Answer) =>
  clusterChecks(answer, {
    "stale-read": {
      sentence: "a former primary returns no old value, during a partition or after it",
      plan: ({ primary, backup, spare }) => ({
        workload: requests([2_300, backup, append("a;")], [2_900, primary, get()], [4_100, primary, get()]),
        faults: [
          cut([primary], [backup, spare, "V"], 1_100, 4_000),
          cut(["c2"], [backup, spare], 1_100, 4_000),
        ],
      }),
    },
    "old-primary": {
      sentence: "the new primary confirms nothing for the old one",
      plan: ({ primary, backup }) => ({
        workload: requests(
          [2_300, backup, append("a;")],
          [2_600, primary, append("b;")],
          [2_900, primary, get()],
          [3_600, backup, get()],
        ),
        faults: [cut([primary], ["V"], 1_100, 3_500)],
      }),
    },
    "primary-returns": {
      sentence: "a former primary returns as the backup, and takes over with the right data",
      plan: ({ primary, backup, spare }) => ({
        workload: requests(
          [1_120, primary, append("a;", "y")],
          [2_300, backup, append("b;")],
          [5_100, primary, get()],
          [7_500, primary, get("y")],
        ),
        faults: [
          cut([primary], [backup, spare, "V"], 1_100, 3_000),
          cut(["c1"], [primary, backup, spare], 1_200, 6_000),
          crash(spare, { atMs: 3_000 }),
          crash(backup, { atMs: 5_000 }),
        ],
      }),
    },
    "no-view-service": {
      sentence: "the servers keep serving without the view service",
      untilMs: 7_000,
      plan: ({ primary }) => ({
        workload: requests([3_000, primary, append("a;")], [3_500, primary, get()]),
        faults: [crash("V", { atMs: 1_100 })],
      }),
    },
    "same-roles-again": {
      sentence: "messages from an earlier view with the same two servers do no harm",
      nodes: ["A", "B", "V"],
      model: {
        ...model,
        links: links({
          ...model.links,
          duplication: 1,
          stragglers: { share: 0.15, betweenMs: [1_000, 2_500] },
          calmAtMs: 1_800,
        }),
      },
      workload: busy(150),
      plan: ({ primary, backup }) => ({
        faults: [cut([backup], ["V"], 1_800, 2_600), crash(primary, { atMs: 4_600 })],
      }),
      untilMs: 6_000,
      progress: false, // late pings may have swapped the roles, so the crash can be fatal
      seeds: 5,
    },
    "late-copies": {
      ...stormy,
      sentence: "late copies of messages do no harm while the views change",
      model: { ...model, links: echoing },
      plan: (_, seed) => ({ faults: suspicions(seed, calmAtMs) }),
      seeds: 30,
    },
    partitions: {
      ...stormy,
      sentence: "three clients see one store despite partitions, pauses and a bad network",
      harsh: ["partitions", "pauses", "loss", "duplicates", "stragglers"],
      plan: (_, seed) => ({ faults: suspicions(seed, calmAtMs) }),
      seeds: 50,
    },
  });
