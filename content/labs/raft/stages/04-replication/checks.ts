import { uniform } from "lightcone/simulation";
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
import { directed } from "../../checks/scenarios.ts";

const advice = {
  applyCommitted:
    "Does each server apply only committed entries, in order, and does the leader reply only after that?",
};

/** Changes of leader belong to the next stage, so a run ends if its faults happen to start an election. */
function onlyLeader(d: Director): string {
  d.leader();
  d.wait(100);
  const leader = d.leader();
  const { term } = d.cluster(leader);
  d.endsAt.push((cluster) => d.nodes.some((node) => cluster(node).term > term));
  return leader;
}

const situation = "one leader answered all requests, and no other election began";

export const checks = (answer: Answer) => ({
  "equal-logs": directed(answer, {
    sentence: "every server commits every write, whichever server the client asks",
    advice: { "not linearizable": advice.applyCommitted },
    situation,
    nodes: [3, 5, 1, 2],
    seeds: 10,
    script(d) {
      const leader = onlyLeader(d);
      d.perform(leader, ...writes("x", 5));
      const isLogged = (cluster: Cluster) => cluster(leader).commitIndex >= 5;
      d.expect(
        "not in the log",
        isLogged,
        (cluster) =>
          `Five writes were answered one after another, but the leader ${leader} reports a commit index of only ${cluster(leader).commitIndex}.`,
        200,
      );
      const servers = d.variant(d.nodes, d.nodes, d.nodes, d.nodes, d.nodes.slice(-1));
      for (const node of servers) d.request("c1", node, [cas("x1", 1, node), read("x1")]);
      d.results();
      d.catchUp();
    },
  }),

  "falsy-values": directed(answer, {
    sentence: 'the values 0 and "", and the results false and null, get through any server',
    situation,
    nodes: [3],
    seeds: 2,
    script(d) {
      const leader = onlyLeader(d);
      const server = d.variant(leader, d.except(leader)[0]);
      d.perform(server, ...falsyWrites, cas("zero", null, 1), cas("x", null, 0), ...falsyReads, read("x"));
      d.catchUp();
    },
  }),

  majority: directed(answer, {
    sentence: "a write is answered with a majority, and never without one",
    advice: { "not linearizable": advice.applyCommitted },
    situation,
    nodes: [3, 5, 4],
    seeds: 6,
    links: { duplication: 0.5 },
    script(d) {
      const leader = onlyLeader(d);
      const [last, ...others] = d.except(leader);
      for (const node of others.slice(0, Math.floor((d.nodes.length - 1) / 2))) d.crash(node);
      d.perform(leader, write("x", 1), read("x"));
      d.crash(last);
      d.endsAt.pop(); // a leader without a majority may step down and campaign
      const id = d.request("c1", leader, [write("x", 2)]);
      if (d.seek((_, answered) => answered.has(id), 1_500))
        d.fail(
          "answered without a majority",
          (_, answered) => !answered.has(id),
          () => `A write was answered while too many servers were down for a majority to store it.`,
        );
    },
  }),

  "slow-followers": directed(answer, {
    sentence: "logs stay equal when messages are lost, duplicated and reordered",
    situation,
    nodes: [3, 5],
    seeds: 24,
    links: { latency: uniform({ betweenMs: [1, 30] }), loss: 0.05, duplication: 0.1 },
    script(d) {
      const leader = onlyLeader(d);
      const count = d.variant(6, 6, 6, 2, 6, 6, 6, 6);
      for (const client of ["c1", "c2", "c3"]) d.request(client, leader, writes(`${client}x`, count));
      d.pause(d.except(leader)[0], d.variant(1, 100, 400));
      d.results();
      d.catchUp();
    },
  }),

  "late-append": directed(answer, {
    sentence: "a late message undoes nothing",
    situation,
    nodes: [3],
    seeds: 10,
    script(d) {
      const leader = onlyLeader(d);
      const [follower] = d.except(leader);
      const releases = [d.hold(leader, follower, 1), d.hold(follower, leader, 1)];
      d.perform(leader, ...writes("x", 4));
      for (const release of releases) release();
      d.perform(leader, ...writes("y", d.variant(8, 8, 8, 8, 2)), read("x4"));
      d.catchUp();
    },
  }),
});
