import type { Answer } from "../../checks/roles.ts";
import {
  checksOf,
  deposeLeader,
  emptying,
  get,
  pauseLeader,
  put,
  readingEmptied,
  script,
  switchOff,
} from "../../checks/scenario.ts";

const advice = {
  duplicates:
    "Requests and answers can arrive twice. Does the group detect a duplicate when it applies it, and does the client ignore old answers?",
};

const one = { groups: "A", plan: [[0, "AAAAAA"]] } as const;
const two = { groups: "AB", plan: [[0, "ABABAB"]] } as const;

export const checks = (answer: Answer) =>
  checksOf(answer, {
    "one-group": {
      sentence: "a client writes a key and reads it",
      advice: {
        "no progress":
          "Does the client keep sending its request to the shard's owner, and does the group answer once the request is committed?",
        "not settled":
          "Does the group ask the controller for its configuration, and does facts report both its number and the shards that the group serves?",
      },
      ...one,
      calmAtMs: 0,
      scripts: { c1: script(500, get(0), put(0, "x1;"), get(0)) },
    },
    "empty-strings": {
      sentence: '"" is a key, a value and a result like any other',
      advice: {
        "not linearizable":
          'JavaScript treats "" as false. Does an if or an || mistake an empty key or value for a missing one?',
      },
      ...one,
      calmAtMs: 0,
      scripts: { c1: script(500, ...emptying, ...readingEmptied) },
    },
    "two-groups": {
      sentence: "three clients share two groups",
      advice: { "not linearizable": advice.duplicates },
      ...two,
      calmAtMs: 0,
      seeds: 2,
    },
    "other-group-down": {
      sentence: "a group works while the other one is down",
      ...two,
      faults: switchOff("A", 1),
      calmAtMs: 1,
      scripts: { c1: script(500, put(1, "x1;"), get(1)) },
    },
    "old-leader": {
      sentence: "a replaced leader gives no stale answers",
      advice: {
        "not linearizable":
          "A replaced leader may not know it, and clients retry. Does even a get go through the log, and does the client ignore answers to its earlier requests?",
      },
      ...one,
      aimed: deposeLeader("A"),
      seeds: 2,
    },
    "paused-leader": {
      sentence: "a leader that wakes up from a pause gives no stale answers",
      advice: {
        "not linearizable":
          "A leader may have been replaced during a pause. Does a get wait until its own entry is committed?",
      },
      ...one,
      aimed: pauseLeader("A"),
      scripts: {
        c1: [...script(500, put(0, "x1;")), ...script(1_700, put(0, "x2;"))],
        c2: [...script(800, get(0)), ...script(2_350, get(0))],
        c3: script(1_150, put(1, "z1;")),
      },
      calmAtMs: 2_800,
      seeds: 2,
    },
    "exactly-once": {
      sentence: "operations take effect exactly once under harsh faults",
      advice: { "not linearizable": advice.duplicates },
      ...one,
      harsh: ["loss", "duplicates", "stragglers", "partitions", "crashes", "powerCuts", "pauses"],
      seeds: 15,
    },
  });
