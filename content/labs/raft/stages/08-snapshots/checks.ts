import { fails, stalled } from "lightcone/checkers/judge";
import {
  type Answer,
  cas,
  type Cluster,
  clusterOf,
  deadlineMs,
  falsyReads,
  falsyWrites,
  lastNodes,
  read,
  staysBehind,
  write,
  writes,
} from "../../checks/cluster.ts";
import type { Director } from "../../checks/director.ts";
import { allFaults, allOperations, directed, random } from "../../checks/scenarios.ts";
import { withSnapshots } from "../../checks/scope.ts";
import { changedResult } from "../../checks/traffic.ts";
import { checks as replication } from "../04-replication/checks.ts";
import { checks as changingLeaders } from "../05-changing-leaders/checks.ts";
import { checks as store } from "../07-store/checks.ts";

const mostEntries = 50;
const mostCharacters = 16_000;

/** More operations than a log may keep. Each result shows whether the one before it took effect. */
const counting = Array.from({ length: mostEntries + 2 }, (_, i) => cas("n", i || null, i + 1));

function expectShortLogs(d: Director, group: readonly string[]) {
  const longOne = (cluster: Cluster) => group.find((node) => cluster(node).log.length > mostEntries);
  d.expect(
    "long log",
    (cluster) => longOne(cluster) === undefined,
    (cluster) =>
      `After a second without requests, ${longOne(cluster)} has ${cluster(longOne(cluster)!).log.length} entries in its log, but the limit is ${mostEntries}.`,
    1_000,
  );
}

/** Writes until a group must have discarded every entry that it has now. */
function outgrow(d: Director, group: readonly string[]) {
  const leader = d.leader(group);
  const id = d.request(
    "c1",
    leader,
    Array.from({ length: mostEntries + 2 }, (_, i) => write("n", i)),
  );
  if (!d.seek((_, answered) => answered.has(id), 15_000)) d.results();
  expectShortLogs(d, group);
}

/** Makes a server the leader of three: it gets an entry that its only partner lacks. */
function promote(d: Director, node: string): string {
  const leader = d.leader();
  if (leader === node) return node;
  d.connect([leader, node]);
  d.request("c3", leader, [write("p", 1)], 500);
  d.wait(130);
  d.connect(d.except(leader));
  return d.leader(d.except(leader));
}

const situation = "a server took a snapshot within 52 operations";

export const checks = (answer: Answer) => checksOf(withSnapshots(answer));

const checksOf = (answer: Answer) => ({
  "bounded-log": directed(answer, {
    sentence: "logs and disks stay small",
    nodes: [3, 1],
    seeds: 4,
    script(d) {
      outgrow(d, d.nodes);
      const leader = d.leader();
      for (const client of ["c1", "c2", "c3"])
        d.request(
          client,
          leader,
          Array.from({ length: 83 }, (_, i) => write(client, String(i).padEnd(60, "."))),
        );
      d.results();
      d.wait(1_000);
      expectShortLogs(d, d.nodes);
      d.verdict = (run) => {
        const sizes = lastNodes(run).map(
          ({ state }) => JSON.stringify(answer.raft.durable?.(state) ?? null).length,
        );
        const says = `A server keeps ${Math.max(...sizes)} characters on disk for a few keys, but the limit is ${mostCharacters}.`;
        return Math.max(...sizes) > mostCharacters ? fails(says, { reason: "large disk" }) : null;
      };
    },
  }),

  "late-follower": directed(answer, {
    sentence: "a snapshot brings values and sessions to a late follower, and through a power cut",
    advice: {
      "not linearizable":
        "A snapshot must hold the sessions as well as the values. Do both come back after a restart, and when a follower installs it?",
    },
    nodes: [3],
    seeds: 12,
    script(d) {
      const leader = d.leader();
      const [late] = d.except(leader);
      d.connect(d.except(late));
      d.perform(leader, write("x", 1));
      const deaf = d.block(d.nodes, ["c2"]);
      d.request("c2", leader, [cas("x", 1, 2)]);
      d.wait(150);
      const mute = d.block(["c2"], d.nodes);
      outgrow(d, d.except(late));
      d.heal();
      d.catchUp();
      if (d.variant(false, true, true)) d.reboot(d.nodes);
      const last = d.variant(true, false, true) ? promote(d, late) : d.leader();
      deaf();
      mute();
      d.perform(last, read("x"), read("n"));
    },
  }),

  "falsy-values": directed(answer, {
    sentence: 'a snapshot keeps the values 0 and "", and the results false and null',
    advice: {
      "not linearizable":
        'JavaScript treats 0, "" and null as false. Does a snapshot drop such values or results?',
    },
    nodes: [3],
    seeds: 2,
    script(d) {
      const leader = d.leader();
      const [late] = d.except(leader);
      d.connect(d.except(late));
      const deaf = d.block(d.nodes, ["c2", "c5"]);
      d.request("c2", leader, [write("x", 1)]);
      d.request("c5", leader, [cas("zero", 0, 1)]);
      d.wait(150);
      const mute = d.block(["c2", "c5"], d.nodes);
      d.request("c1", leader, [read("x"), write("x", 2), ...falsyWrites]);
      outgrow(d, d.except(late));
      d.heal();
      d.catchUp();
      if (d.variant(false, true)) d.reboot(d.nodes);
      const last = promote(d, late);
      deaf();
      mute();
      d.results();
      d.perform(last, read("x"), ...falsyReads);
      d.verdict = changedResult;
    },
  }),

  "after-messages": directed(answer, {
    sentence: "a follower catches up even if it crashes just after it has confirmed a snapshot",
    advice: {
      "stays behind":
        "The leader may never repeat a confirmed snapshot. Does the follower sync before it confirms one?",
    },
    nodes: [3],
    seeds: 16,
    crashAfterMessages: ["C"],
    script(d) {
      d.connect(["A", "B"]);
      outgrow(d, ["A", "B"]);
      const index = Math.max(d.cluster("A").commitIndex, d.cluster("B").commitIndex);
      d.heal();
      d.wait(1_000);
      const sinceMs = d.nowMs;
      d.recover([write("x", 1)], deadlineMs + 300);
      d.verdict = (run) => {
        const cluster = clusterOf(answer, lastNodes(run));
        if (cluster("C").commitIndex >= index) return null;
        return stalled(run, staysBehind(cluster, "C", index), { reason: "stays behind", node: "C", sinceMs });
      };
    },
  }),

  "late-snapshot": directed(answer, {
    sentence: "a late snapshot or append message undoes nothing",
    situation: "a follower that had missed 52 operations got a snapshot",
    nodes: [3],
    seeds: 6,
    script(d) {
      const leader = d.leader();
      const [late] = d.except(leader);
      d.perform(leader, write("x", 1));
      const releaseAppend = d.hold(leader, late, 1);
      d.wait(100);
      d.crash(late);
      outgrow(d, d.except(late));
      d.reboot([late]);
      d.reach((cluster) => cluster(late).snapshotIndex > 1);
      const releaseSnapshot = d.repeatLatest(late);
      if (d.variant(true, false, false)) outgrow(d, d.nodes);
      else d.perform(leader, ...writes("y", 3));
      releaseSnapshot();
      releaseAppend();
      d.wait(120);
      d.perform(leader, write("z", 1), read("x"));
      d.catchUp();
    },
  }),

  "confirmed-suffix": directed(answer, {
    sentence: "a follower keeps the entries that it has confirmed, even if it gets a snapshot",
    situation,
    nodes: [3],
    seeds: 4,
    script(d) {
      const leader = d.leader();
      const [slow, third] = d.except(leader);
      // Most designs take snapshots at regular intervals, so stop one entry before the next is due.
      d.request("c1", leader, counting);
      d.reach((cluster) => cluster(leader).snapshotIndex > 0, 15_000);
      const interval = d.cluster(leader).snapshotIndex;
      d.results();
      const missing = interval - d.cluster(leader).log.length - 1;
      if (missing > 0) d.perform(leader, ...writes("x", missing));
      d.catchUp();
      const releaseSlow = d.hold(slow, leader, 30);
      const releaseThird = d.hold(third, leader, 10);
      d.flood(leader, [write("y", 1)]);
      d.crash(third);
      d.flood(leader, [write("z", 1)]);
      // The leader commits only the first write, and sends its snapshot to the follower that has both.
      releaseThird();
      d.wait(240);
      releaseSlow();
      d.wait(300);
    },
  }),

  "crash-at-snapshot": directed(answer, {
    sentence: "a power cut just after a snapshot loses nothing",
    situation,
    nodes: [3],
    seeds: 8,
    script(d) {
      const leader = d.leader();
      const [follower, third] = d.except(leader);
      d.crash(third);
      d.request("c1", leader, counting);
      d.reach((cluster) => cluster(d.variant(leader, follower)).snapshotIndex > 0, 15_000);
      d.reboot(d.nodes, d.variant("latest", "latest", "synced", "synced"));
      d.results();
    },
  }),

  "empty-log": directed(answer, {
    sentence: "a server votes and campaigns correctly after a snapshot, even if its log is empty",
    situation,
    nodes: [3],
    seeds: 12,
    script(d) {
      const leader = d.leader();
      const [follower, behind] = d.except(leader);
      d.perform(leader, write("x", 1));
      d.catchUp();
      d.connect([leader, follower]);
      d.request("c1", leader, counting);
      d.reach((cluster) => cluster(leader).snapshotIndex > 2, 15_000);
      const unblock = d.block(["c1"], d.nodes);
      d.wait(700);
      const pair = [behind, d.variant(leader, follower)];
      d.connect(pair);
      d.leader(pair);
      d.catchUp(pair);
      unblock();
      d.results();
    },
  }),

  "conflict-after-snapshot": directed(answer, {
    sentence: "conflicting entries after a snapshot are replaced, by entries or by another snapshot",
    nodes: [3],
    seeds: 8,
    script(d) {
      outgrow(d, d.nodes);
      const old = d.leader();
      const isLong = d.variant(false, true);
      d.connect(d.except(old));
      d.flood(old, writes("lost", isLong ? 70 : 3));
      if (isLong) outgrow(d, d.except(old));
      else d.perform(d.leader(d.except(old)), write("x", 1));
      const pair = [old, d.except(old, d.leader(d.except(old)))[0]];
      d.connect(pair);
      d.perform(d.leader(pair), write("x", 2), read("n"));
      d.catchUp(pair);
    },
  }),

  // The earlier checks with long logs, whose runs now go on after the first snapshot.
  "slow-followers": replication(answer)["slow-followers"],
  repair: changingLeaders(answer).repair,
  "figure-8": changingLeaders(answer)["figure-8"],
  "long-conflict": changingLeaders(answer)["long-conflict"],
  "random-operations": store(answer)["random-operations"],

  "random-snapshots": random(answer, {
    sentence: "the store stays linearizable when busy clients cause many snapshots",
    nodes: [3, 3, 5],
    seeds: 48,
    harsh: allFaults,
    mix: allOperations,
    isBusy: true,
  }),
});
