import { fails } from "lightcone/checkers/judge";
import { constant, uniform } from "lightcone/simulation";
import {
  type Answer,
  cas,
  type Cluster,
  falsyReads,
  falsyWrites,
  read,
  write,
  writes,
} from "../../checks/cluster.ts";
import type { Director } from "../../checks/director.ts";
import { directed, networkFaults, onlyWrites, random } from "../../checks/scenarios.ts";
import { messagesOf } from "../../checks/traffic.ts";

/** Gives an old leader wrong entries and the others right ones. Then it meets the server that has not led yet. */
function diverge(d: Director, [shared, wrong, right]: readonly [number, number, number]) {
  d.perform(d.leader(), ...writes("x", shared));
  const old = d.leader();
  const { lastIndex: common, term } = d.cluster(old);
  d.connect(d.except(old));
  d.flood(old, writes("lost", wrong));
  const second = d.leader(d.except(old));
  const [third] = d.except(old, second);
  d.flood(second, writes("y", right));
  // The goal is fixed first, because a leader may append an empty entry with every heartbeat.
  let goal: number | undefined;
  d.reach(
    (cluster) => cluster(third).commitIndex >= (goal ??= Math.max(common + 1, cluster(second).lastIndex)),
    15_000,
  );
  d.connect([old, third]);
  return { old, common, term, leader: d.leader([old, third]) };
}

/** Like `diverge`, but the right entries stay uncommitted on two of five servers, so no snapshot can replace them. */
function divergeUncommitted(d: Director, wrong: number, right: number) {
  d.perform(d.leader(), write("x", 1));
  const old = d.leader();
  const { lastIndex: common, term } = d.cluster(old);
  d.connect(d.except(old));
  d.flood(old, writes("lost", wrong));
  const second = d.leader(d.except(old));
  const [third, voter] = d.except(old, second);
  d.perform(second, write("x", 2));
  d.connect([second, third]);
  d.flood(second, writes("y", right));
  d.seek((cluster) => cluster(third).lastIndex >= cluster(second).lastIndex, 1_000);
  d.connect([old, third, voter]);
  return { old, common, term, leader: d.leader([old, third, voter]) };
}

/**
 * A former leader has wrong entries after `shared` ones that it never saw confirmed. Its new leader may start before all of
 * them, or send no entries at all, so the first message that fits does not reach the wrong ones.
 */
function meetWithWrongTail(d: Director, shared: number, right: number, partner: "successor" | "third") {
  d.perform(d.leader(), write("x", 1));
  const old = d.leader();
  const unblock = d.block(d.except(old), [old]);
  d.flood(old, writes("shared", shared));
  d.connect(d.except(old));
  unblock();
  d.flood(old, writes("lost", 3));
  const successor = d.leader(d.except(old));
  d.perform(successor, ...writes("y", right));
  d.catchUp(d.except(old));
  const pair = [old, partner === "successor" ? successor : d.except(old, successor)[0]];
  d.connect(pair);
  d.request("c2", d.leader(pair), [write("z", 1)], 1_000);
  d.seek(() => false, 300);
}

/** A leader shares entries with one follower, loses them, and is elected again without hearing from that follower. */
function reelect(d: Director, { holdsReplies }: { holdsReplies: boolean }) {
  const a = d.leader();
  const [b, c, ...voters] = d.except(a);
  d.perform(a, write("x", 1));
  d.connect([a, b]);
  const release = holdsReplies ? d.hold(b, a, 12) : null;
  d.flood(a, writes("lost", 12));
  // A leader that appends one batch per heartbeat needs several of them for a long log.
  if (!holdsReplies) for (const prefix of ["p", "q", "r", "s"]) d.flood(a, writes(prefix, 1));
  d.connect([c, ...voters]);
  d.perform(d.leader([c, ...voters]), write("x", 2));
  d.connect(d.except(b));
  d.catchUp(d.except(b));
  const followers = [c, ...voters].filter((node) => d.cluster(node).role !== "leader").slice(0, 2);
  d.seek((cluster) => d.nodes.every((node) => cluster(a).lastIndex >= cluster(node).lastIndex || node === b));
  d.elect(a, followers);
  d.connect([a, followers[0]!]);
  d.flood(a, writes("z", d.variant(1, 12)));
  release?.();
  d.wait(300);
}

const reelected = "a former leader was elected again when only it could reach a majority";

export const checks = (answer: Answer) => ({
  repair: directed(answer, {
    sentence: "committed entries survive a change of leader, and conflicting entries are replaced",
    situation: "a follower committed the entries of a new leader",
    nodes: [3],
    seeds: 28,
    script(d) {
      const lengths = d.variant<[number, number, number]>(
        [1, 0, 2],
        [1, 6, 2],
        [10, 3, 4],
        [2, 8, 1],
        [5, 2, 1],
        [17, 2, 1],
        [35, 6, 3],
      );
      const { leader } = diverge(d, lengths);
      d.wait(150);
      d.perform(leader, write("z", 1), read("x1"));
      d.heal();
      d.catchUp();
    },
  }),

  "unverified-tail": directed(answer, {
    sentence: "a follower confirms and commits only what a message has verified",
    advice: {
      "an entry is committed only when a majority stores it":
        "The end of a follower's log may come from an old leader. Does the follower confirm only what the message has verified?",
    },
    nodes: [3],
    seeds: 18,
    links: { latency: constant({ ms: 5 }) }, // entries that overtake each other would be rejected
    script(d) {
      const [shared, right, partner] = d.variant<[number, number, "successor" | "third"]>(
        [0, 0, "successor"],
        [0, 1, "successor"],
        [3, 1, "third"],
        [6, 1, "third"],
        [8, 1, "successor"],
        [16, 1, "third"],
        [35, 1, "third"],
        [70, 1, "successor"],
        [130, 1, "third"],
      );
      meetWithWrongTail(d, shared, right, partner);
    },
  }),

  "falsy-values": directed(answer, {
    sentence: 'a new leader has the values 0 and ""',
    nodes: [3],
    seeds: 1,
    script(d) {
      const old = d.leader();
      d.perform(old, ...falsyWrites, cas("x", null, 0));
      d.crash(old);
      d.perform(d.leader(d.except(old)), write("y", 1), ...falsyReads, read("x"));
    },
  }),

  "outdated-candidate": directed(answer, {
    sentence: "a candidate with an outdated log gets no vote, and does not stop a better one",
    nodes: [3],
    seeds: 12,
    script(d) {
      const leader = d.leader();
      const [behind, ahead] = d.except(leader);
      d.perform(leader, write("x", 1));
      d.connect([leader, ahead]);
      d.perform(leader, write("x", 2));
      d.wait(700);
      d.connect([behind, d.variant(ahead, leader)]);
      d.perform(d.leader([behind, d.variant(ahead, leader)]), write("y", 1));
    },
  }),

  "figure-8": directed(answer, {
    sentence: "an entry of an earlier term is not committed by counting its copies",
    situation: "two servers took turns as leader, each when only it could reach a majority",
    nodes: [5],
    seeds: 12,
    script(d) {
      const a = d.leader();
      const [b, c, voter, e] = d.except(a);
      d.wait(150);
      d.connect([a, b]);
      d.flood(a, writes("x", d.variant(1, 20, 70)));
      d.elect(e, [c, voter]);
      d.connect();
      d.flood(e, writes("y", 1));
      d.elect(a, [b, c]);
      const { commitIndex } = d.cluster(a);
      d.seek((cluster) => cluster(a).commitIndex > commitIndex, 500);
      d.connect([c, voter, e]);
      d.perform(d.leader([c, voter, e]), write("z", 1));
    },
  }),

  "second-term": directed(answer, {
    sentence: "a leader that is elected again forgets what its followers had",
    advice: {
      "an entry is committed only when a majority stores it":
        "A new leader knows nothing about its followers, even if it has led before. Does it reset what they have confirmed?",
    },
    situation: reelected,
    nodes: [5],
    seeds: 8,
    script: (d) => reelect(d, { holdsReplies: false }),
  }),

  "late-replies": directed(answer, {
    sentence: "a leader ignores confirmations from its earlier term",
    advice: {
      "an entry is committed only when a majority stores it":
        "A confirmation from an earlier term may be about other entries. Does the leader ignore it?",
    },
    situation: reelected,
    nodes: [5],
    seeds: 8,
    script: (d) => reelect(d, { holdsReplies: true }),
  }),

  "long-conflict": directed(answer, {
    sentence: "a leader quickly finds the place where a log diverges",
    nodes: [3, 3, 3, 3, 5, 5],
    seeds: 6,
    links: { latency: uniform({ betweenMs: [19, 20] }) },
    script(d) {
      const wrong = d.variant(120, 0);
      const { old, leader, common, term } =
        d.nodes.length === 3 ? diverge(d, [1, wrong, 120]) : divergeUncommitted(d, wrong, 120);
      const sinceMs = d.nowMs;
      const isRepaired = (cluster: Cluster) => {
        const { log, snapshotIndex } = cluster(old);
        return snapshotIndex > common || (log[common - snapshotIndex]?.term ?? 0) > term;
      };
      const task = `to repair the log of ${old} at index ${common + 1}`;
      const slow = `The new leader ${leader} needed more than 2 seconds ${task}.`;
      if (!d.seek(isRepaired, 2_000)) d.fail("slow repair", isRepaired, () => slow, { node: old, sinceMs });
      d.verdict = (run) => {
        const { length } = messagesOf(run).filter(
          ({ from, to, atMs }) => from === leader && to === old && atMs >= sinceMs && atMs < d.nowMs - 20,
        );
        const says = `The new leader ${leader} needed ${length} messages ${task}, but the limit is 60.`;
        return length > 60 ? fails(says, { reason: "slow repair" }) : null;
      };
    },
  }),

  "random-leaders": random(answer, {
    sentence: "logs stay safe under random partitions, and writes go on afterward",
    nodes: [3, 5],
    seeds: 60,
    harsh: networkFaults,
    mix: onlyWrites,
  }),
});
