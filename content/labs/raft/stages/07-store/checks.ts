import { uniform } from "lightcone/simulation";
import { type Answer, cas, read, write } from "../../checks/cluster.ts";
import type { Director } from "../../checks/director.ts";
import { allFaults, allOperations, directed, random } from "../../checks/scenarios.ts";
import { instantMs } from "../../checks/schedule.ts";

const advice = {
  confirmReads:
    "A leader may have been replaced without knowing it. Does a read wait until a majority confirms a message that was sent after the read arrived?",
  detectDuplicates:
    "A retry can put a request into the log twice, so a check on arrival is not enough. Does every server detect the duplicate when it applies the entry?",
};

/** A leader commits a request with one follower, and is cut off before that follower learns of the commit. */
function commitInSecret(d: Director, operation: unknown) {
  const old = d.leader();
  const [heir] = d.except(old);
  d.perform(old, write("x", 1));
  d.catchUp();
  const { lastIndex } = d.cluster(old);
  d.connect([old, heir]);
  d.request("c2", old, [operation]);
  d.reach((cluster) => cluster(old).commitIndex > lastIndex);
  d.stepBack();
  d.connect(d.except(old));
  return { old, heir };
}

/**
 * A leader pauses while replies to its last heartbeats are under way, and wakes up after its successor has answered a write.
 * None of its timers has run meanwhile, so it cannot have noticed.
 */
function readAtPausedLeader(d: Director) {
  const old = d.leader();
  d.perform(old, write("x", 1), read("x"));
  d.wait(100);
  const releases = d.except(old).map((node) => d.hold(node, old, 12));
  // A later read must not share the heartbeat that this one waits for.
  if (d.variant(false, true)) d.request("c4", old, [read("x")], 10_000);
  d.wait(d.variant(110, 110, 20, 110, 0));
  d.connect(d.except(old));
  const resume = d.suspend(old);
  d.perform(d.leader(d.except(old)), write("x", 2));
  const release = () => releases.forEach((each) => each());
  function ask() {
    d.request("c2", old, [read("x")], 500);
    d.request("c3", old, [cas("x", 2, 3)], 500);
  }
  for (const step of d.variant([ask, release, resume], [release, ask, resume], [resume, ask, release])) {
    step();
    d.wait(11);
  }
  d.wait(150);
}

/** The time until just before a server sends its next message to another one, if it sends any. */
function untilNextMessage(d: Director, sender: string, receiver: string): number | undefined {
  const next = d
    .messages(1_000)
    .find(({ from, to, atMs }) => from === sender && to === receiver && atMs > d.nowMs);
  return next && next.atMs - d.nowMs - instantMs;
}

/**
 * A leader is replaced between two of its heartbeats, so a majority has confirmed even the latest one. The voter restarts,
 * because it may otherwise ignore candidates while it knows a leader.
 */
function readBetweenHeartbeats(d: Director) {
  const old = d.leader();
  const [heir, voter] = d.except(old);
  d.perform(old, write("x", 1), read("x"));
  d.catchUp();
  d.connect([old, voter]);
  d.wait(20);
  d.wait(untilNextMessage(d, heir, voter) ?? d.giveUp());
  // The campaign waits for the next confirmation, because it may otherwise always coincide with a heartbeat.
  const releaseCampaign = d.hold(heir, voter, 12);
  d.connect([old, voter], [heir, voter]);
  d.wait(untilNextMessage(d, voter, old) ?? 0);
  // Some leaders look at their reads only when a reply arrives.
  const release = d.hold(voter, old, d.variant(0, 1));
  d.wait(2);
  d.connect([heir, voter]);
  d.reboot([voter]);
  releaseCampaign();
  d.perform(d.leader([heir, voter]), write("x", 2));
  d.request("c2", old, [read("x")], 500);
  d.wait(2);
  release();
  d.wait(150);
}

const secretCommit = "a leader committed an entry with one follower, which then succeeded it";

export const checks = (answer: Answer) => ({
  "replaced-leader": directed(answer, {
    sentence: "a leader that has been replaced gives no stale results",
    advice: { "not linearizable": advice.confirmReads },
    nodes: [3],
    seeds: 16,
    script(d) {
      const old = d.leader();
      d.perform(old, write("x", 1));
      // Late replies must not convince the old leader that it still has a majority.
      const release = d.hold(d.except(old)[0], old, 2);
      d.wait(110);
      d.connect(d.except(old));
      d.perform(d.leader(d.except(old)), write("x", 2));
      d.request("c2", old, [read("x")], 500);
      d.request("c3", old, [cas("x", 2, 3)], 500);
      d.wait(10);
      release();
      d.wait(300);
    },
  }),

  "paused-leader": directed(answer, {
    sentence: "a leader that wakes up from a pause gives no stale results",
    advice: { "not linearizable": advice.confirmReads },
    nodes: [3, 3, 3, 3, 3, 3, 5],
    seeds: 30,
    script: readAtPausedLeader,
  }),

  "fresh-leader": directed(answer, {
    sentence: "a new leader's first read sees every answered write",
    advice: {
      "not linearizable":
        "A new leader may not know yet which entries are committed. Does it commit one of its own term before it answers a read?",
    },
    situation: secretCommit,
    nodes: [3],
    seeds: 12,
    script(d) {
      const { heir } = commitInSecret(d, write("x", 2));
      d.reach((cluster) => cluster(heir).role === "leader");
      d.perform(heir, read("x"));
    },
  }),

  "replaced-entry": directed(answer, {
    sentence: "a request whose entry is replaced does not get another request's result",
    advice: {
      "not linearizable":
        "Another entry may be committed at a request's index. Does the reply go to the id in the entry that is applied?",
    },
    nodes: [3],
    seeds: 8,
    script(d) {
      const old = d.leader();
      d.perform(old, write("x", 1));
      d.connect(d.except(old));
      d.request("c2", old, [write("y", 1)], 10_000);
      d.request("c3", old, [write("z", 1)], 10_000);
      d.perform(d.leader(d.except(old)), write("x", 2), write("x", 3));
      d.heal();
      d.catchUp();
      d.wait(20);
      d.perform(d.leader(), read("y"), read("z"));
    },
  }),

  "retry-elsewhere": directed(answer, {
    sentence: "a retry at the next leader is answered, and takes no second effect",
    advice: { "not linearizable": advice.detectDuplicates },
    situation: secretCommit,
    nodes: [3],
    seeds: 8,
    script(d) {
      const { old, heir } = commitInSecret(d, cas("x", 1, 2));
      d.block([old], ["c2"]);
      d.results();
      d.perform(heir, read("x"));
    },
  }),

  "slow-commit": directed(answer, {
    sentence: "a request that arrives again before it is committed takes effect once",
    advice: { "not linearizable": advice.detectDuplicates },
    nodes: [3],
    seeds: 8,
    links: { duplication: 0.5 },
    script(d) {
      const leader = d.leader();
      const values = [null, 1, 2, 3, 4, 5].slice(0, d.variant(6, 6, 6, 2));
      for (const client of ["c1", "c2"])
        d.request(
          client,
          leader,
          values.map((from, i) => cas(client, from, i + 1)),
        );
      d.results();
    },
  }),

  "after-messages": directed(answer, {
    sentence: "no result reveals a write that a crash can undo",
    advice: {
      "not linearizable": "A read can see an entry that isn't on disk yet. Does its reply wait for a sync()?",
    },
    nodes: [1, 1, 2],
    seeds: 30,
    crashAfterMessages: true,
    script(d) {
      d.wait(700);
      // This client does not retry, so a write that is undone stays undone.
      d.request("c2", "A", [write("x", 1)], 400);
      d.wait(12);
      d.request("c3", "A", [d.variant<unknown>(read("x"), cas("x", null, 2))]);
      d.wait(500);
      d.recover([read("x")], 1_200);
    },
  }),

  "random-operations": random(answer, {
    sentence: "the store is linearizable under all faults together",
    nodes: [3, 3, 5],
    seeds: 120,
    harsh: allFaults,
    mix: allOperations,
  }),

  "quick-successor": directed(answer, {
    sentence: "a leader that is replaced between two heartbeats gives no stale results",
    advice: { "not linearizable": advice.confirmReads },
    situation: "a follower that was cut off asked for votes, and the leader was replaced",
    nodes: [3],
    seeds: 12,
    links: { latency: uniform({ betweenMs: [1, 1.5] }) },
    script: readBetweenHeartbeats,
  }),
});
