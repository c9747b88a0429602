import { type Answer, cas, falsyReads, falsyWrites, read, write, writes } from "../../checks/cluster.ts";
import { allFaults, directed, onlyWrites, random } from "../../checks/scenarios.ts";

const advice = {
  syncBeforeConfirming:
    "A copy counts only once it is on disk. Does sync() come before every confirmation, even of a duplicate or a replacement?",
};

export const checks = (answer: Answer) => ({
  "power-cut": directed(answer, {
    sentence: "answered writes survive a power cut",
    advice: {
      "not linearizable":
        "An answered write must survive a restart. Is its entry on disk before the reply, and is the store rebuilt from the log?",
      "no leader": "A crash erases all timers. Does onRestart set the election timer?",
      "an entry is committed only when a majority stores it": advice.syncBeforeConfirming,
    },
    nodes: [3, 5, 1],
    seeds: 8,
    script(d) {
      for (const key of ["x", "y"].slice(0, d.variant(2, 2, 2, 1))) {
        d.perform(d.leader(), write(key, 1), cas(key, 1, 2), write("z", key));
        d.reboot(d.nodes);
      }
      d.perform(d.leader(), write("w", 1), read("x"), read("y"), read("z"));
      d.catchUp();
    },
  }),

  "falsy-values": directed(answer, {
    sentence: 'the values 0 and "" survive a power cut',
    nodes: [3, 1],
    seeds: 2,
    script(d) {
      d.perform(d.leader(), ...falsyWrites);
      d.reboot(d.nodes);
      d.perform(d.leader(), write("x", 1), ...falsyReads);
    },
  }),

  "durable-votes": directed(answer, {
    sentence: "a vote is on disk before it counts",
    situation: "one of two connected servers voted for the other",
    nodes: [3],
    seeds: 18,
    script(d) {
      const pair = ["A", "B"];
      d.connect(pair);
      d.reach((cluster) => cluster("A").votedFor === "B" || cluster("B").votedFor === "A");
      const [voter, candidate] =
        d.cluster("A").votedFor === "B" ? (["A", "B"] as const) : (["B", "A"] as const);
      const moment = d.variant("voting", "winning", "counted");
      if (moment !== "voting") d.reach((cluster) => cluster(candidate).role === "leader");
      d.reboot([moment === "winning" ? candidate : voter]);
      d.leader(pair);
    },
  }),

  "durable-entries": directed(answer, {
    sentence: "an entry is on disk before it counts",
    advice: { "an entry is committed only when a majority stores it": advice.syncBeforeConfirming },
    situation: "a write reached the logs of a bare majority",
    nodes: [3],
    seeds: 12,
    script(d) {
      const leader = d.leader();
      const [follower, third] = d.except(leader);
      d.crash(third);
      d.perform(leader, write("x", 1));
      const { lastIndex } = d.cluster(leader);
      d.request("c1", leader, [write("y", 1)]);
      const [node, fact] = d.variant<[string, "lastIndex" | "commitIndex"]>(
        [follower, "lastIndex"],
        [leader, "commitIndex"],
        [leader, "lastIndex"],
      );
      d.reach((cluster) => cluster(node)[fact] > lastIndex);
      d.reboot([node]);
      d.results();
    },
  }),

  "durable-repair": directed(answer, {
    sentence: "an entry that replaces another is on disk before it counts",
    advice: { "an entry is committed only when a majority stores it": advice.syncBeforeConfirming },
    situation: "a leader committed an entry with the help of its predecessor",
    nodes: [3],
    seeds: 6,
    script(d) {
      const old = d.leader();
      d.perform(old, write("x", 1));
      d.connect(d.except(old));
      d.flood(old, writes("lost", d.variant(1, 2, 4)));
      const leader = d.leader(d.except(old));
      d.connect([old, leader]);
      d.request("c1", leader, [write("y", 1)]);
      const { lastIndex } = d.cluster(leader);
      d.reach((cluster) => cluster(leader).commitIndex > lastIndex);
      d.reboot([old]);
      d.results();
    },
  }),

  // With one or two servers, every vote and every confirmation is needed.
  "after-messages": directed(answer, {
    sentence: "a crash just after any kind of message breaks no promise",
    advice: {
      "an entry is committed only when a majority stores it": advice.syncBeforeConfirming,
      "not linearizable":
        "A crash can undo an entry that isn't on disk yet. Does every reply wait for a sync(), even for a retry or on a single server?",
    },
    nodes: [2, 1, 2, 2, 2],
    seeds: 90,
    crashAfterMessages: true,
    script(d) {
      d.wait(700);
      d.request("c1", "A", [write("x", 1)]);
      d.wait(15);
      d.request("c2", "A", [write("y", 1)]);
      d.wait(400);
      d.recover([write("z", 1), read("x"), read("y")], 1_200);
    },
  }),

  "random-restarts": random(answer, {
    sentence: "promises survive random restarts, and writes go on afterward",
    nodes: [3, 3, 5],
    seeds: 60,
    harsh: allFaults,
    mix: onlyWrites,
  }),
});
