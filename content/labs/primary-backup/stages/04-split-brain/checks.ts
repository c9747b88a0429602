import { crash, delay, links, pause, type Run } from "lightcone/simulation";
import { clusterChecks, model, withoutTakeover } from "../../checks/cluster.ts";
import { append, busy, cut, get, put, requests, suspicions } from "../../checks/scripts.ts";
import type { Answer } from "../../checks/views.ts";

const advice = {
  replaceOldData:
    'A former primary returns, and has missed some writes. Does the transfer replace all its data, even where the new value is ""?',
  oldMessages:
    "A message can arrive twice, or several views late. Can an old view, copy, write or confirmation pass for a new one?",
};

const calmAtMs = 4_600;
const stormy = { workload: busy(300), calmAtMs, untilMs: 8_000, shrink: true };
const echoing = links({
  ...model.links,
  duplication: 0.8,
  stragglers: { share: 0.3, betweenMs: [20, 1_500] },
  calmAtMs: 3_500,
});

/** Delays everything that one server sends to another in the rest of a run. */
function delayed(
  { trace: { envelopes }, names }: Run,
  from: string,
  to: string,
  sinceMs: number,
  forMs: number,
) {
  return [...envelopes.message.keys()]
    .filter((row) => names[envelopes.from.at(row)] === from && names[envelopes.to.at(row)] === to)
    .filter((row) => envelopes.sentAt.at(row) >= 1000 * sinceMs)
    .map((row) => delay(from, to, { nth: envelopes.index.at(row) + 1, forMs }));
}

export const checks = (answer: Answer) =>
  clusterChecks(answer, {
    "stale-read": {
      sentence: "a former primary returns no old value, during a partition or after it",
      advice: {
        "not linearizable":
          "A primary may have been replaced without knowing it. Does even a get wait for the backup's confirmation, and does the backup refuse messages from an earlier view?",
      },
      wrong: withoutTakeover(answer),
      plan: ({ primary, backup, spare }) => ({
        workload: requests([2_300, backup, append("a;")], [2_900, primary, get()], [4_100, primary, get()]),
        faults: [
          cut([primary], [backup, spare, "V"], 1_100, 4_000),
          cut(["c2"], [backup, spare], 1_100, 4_000),
        ],
      }),
    },
    "paused-primary": {
      sentence: "a primary that wakes up from a pause returns no old value",
      advice: {
        "not linearizable":
          "A primary may have been replaced during a pause. Does a get wait for the confirmation of a message that was sent after it arrived?",
      },
      seeds: 6,
      plan({ primary, backup, spare }, seed, preview) {
        // The last confirmations from before the pause arrive before the second get, after it, or after the pause.
        const forMs = [1_000, 1_700, 1_800][Math.abs(seed) % 3]!;
        const workload = requests(
          [1_150, primary, seed % 2 === 0 ? get() : append("a;", "y")],
          [2_400, backup, append("b;")],
          [2_800, primary, get()],
        );
        const before = preview({ workload, until: { timeMs: 1_200 } });
        return {
          workload,
          faults: [
            ...delayed(before, backup, primary, 1_150, forMs),
            pause(primary, { atMs: 1_200, forMs: 1_700 }),
            cut([primary], [backup, spare, "V"], 1_200, 3_500),
            cut(["c3"], [backup, spare], 1_200, 3_500),
          ],
          calmAtMs: 3_500,
        };
      },
    },
    "old-primary": {
      sentence: "the new primary confirms nothing for the old one",
      advice: {
        "not linearizable":
          "A replaced primary can still reach its former backup. Does that server reject messages from an earlier view?",
      },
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
      advice: { "not linearizable": advice.replaceOldData },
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
    "emptied-meanwhile": {
      sentence: "a former primary takes over with a value that was emptied in its absence",
      advice: { "not linearizable": advice.replaceOldData },
      plan: ({ primary, backup, spare }) => ({
        workload: requests([1_010, primary, put("a;")], [2_500, backup, put("")], [5_100, primary, get()]),
        faults: [
          cut([primary], [backup, spare, "V"], 1_300, 3_000),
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
      advice: { "not linearizable": advice.oldMessages },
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
      advice: { "not linearizable": advice.oldMessages },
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
