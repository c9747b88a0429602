import { pause } from "lightcone/simulation";
import { type Answer, replicasOf } from "../../checks/roles.ts";
import {
  checksOf,
  emptying,
  get,
  put,
  readingEmptied,
  reshuffles,
  script,
  switchOff,
} from "../../checks/scenario.ts";

const advice = {
  handOver:
    "Does the new owner wait for a shard's data before it serves the shard, and has the old owner stopped by then?",
  askAgain:
    "Nobody announces a move. Does a client without an answer ask the controller again, and does the shard reach its new owner?",
  oneByOne:
    "Both groups must mean the same move. Does each adopt the configurations one by one, and finish receiving before it goes on?",
};

const scripts = { c1: [...script(500, put(0, "x1;")), ...script(3_100, get(0))] };

const withSlow = (group: string) => ({
  sentence: `shards move from A through B to C while ${group} is slow`,
  advice: { "no progress": advice.oneByOne, "not settled": advice.oneByOne },
  groups: "ABC",
  plan: [
    [0, "AAAAAA"],
    [1_000, "BBBBBB"],
    [1_500, "CCCCCC"],
  ] as const,
  faults: replicasOf(group).map((node) => pause(node, { atMs: 950, forMs: 1_200 })),
  scripts,
});

export const checks = (answer: Answer) =>
  checksOf(answer, {
    "one-move": {
      sentence: "a shard takes its data along",
      advice: { "not linearizable": advice.handOver, "no progress": advice.askAgain },
      groups: "AB",
      plan: [
        [0, "AAAAAA"],
        [1_000, "BAAAAA"],
      ],
      scripts,
    },
    "empty-strings": {
      sentence: 'the key "" and an emptied value move with their shards, and move back',
      advice: {
        "not linearizable":
          'JavaScript treats "" as false. Do the key "" and empty values move with their shards?',
      },
      groups: "AB",
      plan: [
        [0, "AAAAAA"],
        [1_000, "BBBBBB"],
        [2_400, "AAAAAA"],
      ],
      scripts: {
        c1: [
          ...script(500, put(1, "x0;")),
          ...script(1_500, ...emptying),
          ...script(3_100, ...readingEmptied),
        ],
      },
    },
    leave: {
      sentence: "a group can be switched off after it has left",
      advice: { "no progress": advice.askAgain },
      groups: "AB",
      plan: [
        [0, "ABABAB"],
        [1_000, "BBBBBB"],
      ],
      faults: switchOff("A", 3_000),
      calmAtMs: 3_000,
      scripts,
    },
    swap: {
      sentence: "two groups swap their shards while clients work",
      advice: { "not linearizable": advice.handOver },
      groups: "AB",
      plan: [
        [0, "ABABAB"],
        [1_000, "BABABA"],
        [2_000, "ABABAB"],
      ],
      seeds: 2,
    },
    burst: {
      sentence: "several configurations appear at once",
      advice: { "no progress": advice.oneByOne, "not settled": advice.oneByOne },
      groups: "ABC",
      plan: [
        [0, "AAAAAA"],
        [1_000, "BBBBBB"],
        [1_001, "CCCCCC"],
        [1_002, "ABCABC"],
      ],
      seeds: 2,
    },
    "slow-source": withSlow("A"),
    "slow-middle": withSlow("B"),
    reshuffles: {
      sentence: "shards keep moving among three groups",
      advice: { "no progress": advice.oneByOne, "not settled": advice.oneByOne },
      groups: "ABC",
      plan: reshuffles("ABC"),
      seeds: 5,
    },
  });
