import { crash, duplicate, links, uniform } from "lightcone/simulation";
import { clusterChecks, model, servers, withoutTakeover } from "../../checks/cluster.ts";
import { append, blocked, busy, get, quickRestart, requests } from "../../checks/scripts.ts";
import type { Answer } from "../../checks/views.ts";

const advice = {
  emptyBackup:
    "A restarted backup has lost its data. Does the view service notice, and start a new view with a new transfer?",
  latePing:
    "A ping from an earlier incarnation can arrive late. Does the view service mistake it for another restart?",
  noCopyLeft:
    "If every copy of the data is lost, the service must stop answering. Does a server check that its role was given to this incarnation? Can the view service promote a restarted backup?",
};

/** Each message arrives in time, and many arrive again a little later. */
const repeating = links({ ...model.links, latency: uniform({ betweenMs: [1, 20] }), duplication: 0.5 });

export const checks = (answer: Answer) =>
  clusterChecks(answer, {
    "primary-restarts": {
      sentence: "the backup takes over from a primary that restarts at once",
      advice: {
        "not linearizable":
          "A quick restart empties a server without a missed ping. Do both the view service and the server notice that its role belongs to an earlier incarnation?",
      },
      wrong: withoutTakeover(answer),
      plan: ({ primary }) => ({
        workload: requests([1_010, primary, append("a;")], [1_500, primary, get()]),
        faults: quickRestart(primary, 1_320),
      }),
    },
    "backup-restarts": {
      sentence: "a backup that restarts gets the data again",
      advice: { "not linearizable": advice.emptyBackup, "no progress": advice.emptyBackup },
      nodes: ["A", "B", "V"],
      plan: ({ primary, backup }) => ({
        workload: requests([1_010, primary, append("a;")], [3_400, backup, get()]),
        faults: [...quickRestart(backup, 1_320), crash(primary, { atMs: 3_320 })],
      }),
    },
    "late-ping": {
      sentence: "a late ping from an earlier incarnation does not prevent a failover",
      advice: { "not linearizable": advice.latePing, "no progress": advice.latePing },
      nodes: ["A", "B", "V"],
      plan: ({ primary, backup }) => ({
        workload: requests([1_010, primary, append("a;")], [3_500, backup, get()]),
        faults: [
          ...quickRestart(backup, 1_320),
          crash(primary, { atMs: 3_320 }),
          // The copy arrives before the view service can notice the crash.
          duplicate(backup, "V", { nth: 1, againAfterMs: 3_320 }),
        ],
      }),
    },
    "both-restart": {
      sentence: "the service stops answering if both copies are lost",
      advice: { "not linearizable": advice.noCopyLeft },
      progress: false,
      seeds: 5,
      plan: ({ primary, backup }) => ({
        workload: requests([1_010, primary, append("a;")], [1_500, primary, get()]),
        faults: [...quickRestart(primary, 1_320), ...quickRestart(backup, 1_320)],
      }),
    },
    "last-restarts": {
      sentence: "the last server does not answer from an empty store",
      advice: { "not linearizable": advice.noCopyLeft },
      nodes: ["A", "B", "V"],
      progress: false,
      plan: ({ primary, backup }) => ({
        workload: requests([1_010, primary, append("a;")], [2_700, primary, get()]),
        faults: [crash(backup, { atMs: 1_300 }), ...quickRestart(primary, 2_520)],
      }),
    },
    "promoted-too-late": {
      sentence: "a backup that restarts before it hears of its promotion does not take over",
      advice: {
        "not linearizable":
          "A restarted server has no data. Does it take a role that was given to its earlier incarnation?",
      },
      progress: false,
      plan: ({ primary, backup }) => ({
        workload: requests([1_010, primary, append("a;")], [2_700, backup, get()]),
        faults: [
          crash(primary, { atMs: 1_300 }),
          blocked(["V"], [backup], 1_300, 2_500),
          ...quickRestart(backup, 2_490),
        ],
      }),
    },
    "rolling-restarts": {
      sentence: "three clients keep working while the servers restart in turn",
      model: { ...model, links: repeating },
      workload: busy(400),
      seeds: 10,
      untilMs: 8_500,
      plan: (_, seed) => ({
        faults: servers.flatMap((_node, i) =>
          quickRestart(servers[(seed + i) % 3]!, 1_101 + 2_000 * i + ((seed * seed) % 100)),
        ),
      }),
    },
    "all-faults": {
      sentence: "no mixture of faults leads to a wrong answer",
      advice: {
        "not linearizable":
          "A server can restart at any moment, even just before a failover. Can a view give the role of primary to an incarnation without the data?",
      },
      workload: busy(150),
      harsh: ["crashes", "restarts", "partitions", "pauses", "loss", "duplicates", "stragglers"],
      progress: false,
      untilMs: 4_500,
      seeds: 100,
    },
  });
