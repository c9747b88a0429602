import { duplicate, partition } from "lightcone/simulation";
import { type Answer, replicasOf } from "../../checks/roles.ts";
import { checksOf, deposeLeader, get, put, reshuffles, script } from "../../checks/scenario.ts";

const advice = {
  sendAgain: "Any message of a move can get lost. Is it sent again, and is a repeat answered again?",
  confirmAfterCommit:
    "A leader can be replaced before its proposal is committed. Does the new owner confirm a shard only in Committed?",
  whichMove:
    "A shard can make the same move twice. Does the receiver check which configuration each message belongs to?",
  keepNewer:
    "An arriving shard must not undo anything newer. Can it overwrite later writes, or a later record of a client's requests?",
};

const a = replicasOf("A");
const b = replicasOf("B");
const move = {
  groups: "AB",
  plan: [
    [0, "AAAAAA"],
    [1_200, "BBBBBB"],
  ],
} as const;
const awhile = { atMs: 900, forMs: 1_600 };

export const checks = (answer: Answer) =>
  checksOf(answer, {
    "lost-answers": {
      sentence: "a client repeats at the new owner what the old one has done",
      advice: {
        "not linearizable":
          "A client may repeat a request at the new owner. Do the records that detect retries move with the shard?",
      },
      ...move,
      faults: [partition({ from: a, to: ["c1", "c2", "c3"] }, awhile)],
      seeds: 3,
    },
    "lost-shards": {
      sentence: "a move ends after the old owner's messages were lost",
      advice: { "no progress": advice.sendAgain, "not settled": advice.sendAgain },
      ...move,
      faults: [partition({ from: a, to: b }, awhile)],
    },
    "lost-confirmations": {
      sentence: "a move ends after the new owner's messages were lost",
      advice: {
        "no progress": advice.sendAgain,
        "not settled": advice.sendAgain,
        "not linearizable": "A shard can arrive twice. Does the second copy overwrite newer writes?",
      },
      ...move,
      faults: [partition({ from: b, to: a }, awhile)],
    },
    "new-leader": {
      sentence: "the new owner changes its leader during a move",
      advice: { "no progress": advice.confirmAfterCommit, "not settled": advice.confirmAfterCommit },
      ...move,
      aimed: deposeLeader("B"),
      // B has adopted the configuration before the shards get through.
      faults: [partition({ from: a, to: b }, { atMs: 1_100, forMs: 310 })],
      seeds: 5,
    },
    "same-move-again": {
      sentence: "messages from a shard's first move to B do not count for its second one",
      advice: { "not linearizable": advice.whichMove, "no progress": advice.whichMove },
      groups: "AB",
      plan: [
        [0, "AAAAAB"],
        [900, "BAAAAB"],
        [1_600, "AAAAAB"],
        [2_400, "BAAAAB"],
      ],
      scripts: {
        c1: [...script(300, put(0, "old")), ...script(1_500, put(0, "new")), ...script(3_600, get(0))],
      },
      // While the last move is blocked, copies of the first move's messages arrive.
      faults: [partition({ groups: [a, b] }, { atMs: 2_400, forMs: 1_200 })],
      aimed(leaderAt) {
        const from = leaderAt("A", 900);
        const to = leaderAt("B", 900);
        return [1, 2, 3].flatMap((nth) => [
          duplicate(from, to, { nth, againAfterMs: 2_000 }),
          duplicate(to, from, { nth, againAfterMs: 2_000 }),
        ]);
      },
      calmAtMs: 3_600,
      untilMs: 7_800,
      seeds: 2,
    },
    "late-copies": {
      sentence: "late and repeated messages undo no move",
      advice: { "not linearizable": advice.keepNewer },
      groups: "AB",
      plan: reshuffles("AB"),
      harsh: ["stragglers", "duplicates"],
      seeds: 10,
    },
    "harsh-moves": {
      sentence: "shards keep moving under harsh faults",
      advice: { "not linearizable": advice.keepNewer },
      groups: "ABC",
      plan: reshuffles("ABC"),
      harsh: ["loss", "duplicates", "stragglers", "partitions", "crashes", "powerCuts", "pauses"],
      seeds: 15,
    },
  });
