import { fails } from "lightcone/checkers/judge";
import { uniform } from "lightcone/simulation";
import { type Answer, type Cluster, describeRoles, leaderOf } from "../../checks/cluster.ts";
import { directed } from "../../checks/scenarios.ts";
import { withoutLogs } from "../../checks/scope.ts";
import { messagesOf } from "../../checks/traffic.ts";

export const checks = (answer: Answer) => checksOf(withoutLogs(answer));

const checksOf = (answer: Answer) => ({
  "first-leader": directed(answer, {
    sentence: "clusters of one to five servers elect a leader",
    advice: {
      "no leader":
        "Does a server start an election after a timeout of random length, and another if nobody wins? Does facts report its real role and term?",
    },
    nodes: [3, 5, 4, 2, 1],
    seeds: 10,
    script: (d) => d.leader(),
  }),

  "stable-leader": directed(answer, {
    sentence: "the leader stays while nothing fails, and sends few messages",
    nodes: [3, 5],
    seeds: 8,
    script(d) {
      d.leader();
      d.wait(700); // a timer may still fire before the first heartbeat arrives
      const leader = d.leader();
      const sinceMs = d.nowMs;
      const { term } = d.cluster(leader);
      const stays = (cluster: Cluster) =>
        leaderOf(cluster, d.nodes) === leader && cluster(leader).term === term;
      if (d.seek((cluster) => !stays(cluster), 3_000))
        d.fail(
          "unstable",
          stays,
          (cluster) =>
            `${leader} led term ${term} and nothing failed, but now ${describeRoles(cluster, d.nodes)}.`,
        );
      d.verdict = (run) => {
        const rate = Math.ceil(
          messagesOf(run).filter(({ atMs }) => atMs >= sinceMs).length / 3 / (d.nodes.length - 1),
        );
        const says = `The idle cluster sends ${rate} messages per second for each follower, but the limit is 100.`;
        return rate > 100 ? fails(says, { reason: "too many messages" }) : null;
      };
    },
  }),

  "split-vote": directed(answer, {
    sentence: "a leader emerges after all timers have fired together",
    advice: {
      "no leader":
        "If all servers become candidates together, nobody wins. Does each try again, after a timeout of random length?",
    },
    nodes: [3, 4, 5],
    seeds: 12,
    script(d) {
      for (const node of d.nodes) d.pause(node, 700);
      d.wait(700);
      d.leader();
    },
  }),

  rivals: directed(answer, {
    sentence: "only one of several candidates wins on a slow network",
    nodes: [5, 4, 3],
    seeds: 60,
    links: { latency: uniform({ betweenMs: [10, 60] }) },
    script(d) {
      d.expect(
        "no leader",
        (cluster) => d.nodes.some((node) => cluster(node).role === "leader"),
        (cluster) => `No server became leader within 5 seconds: ${describeRoles(cluster, d.nodes)}.`,
      );
      d.wait(60);
    },
  }),
});
