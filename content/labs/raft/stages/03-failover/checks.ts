import { fails } from "lightcone/checkers/judge";
import { type Answer, clusterOf, describeRoles, lastNodes } from "../../checks/cluster.ts";
import { directed, networkFaults, random } from "../../checks/scenarios.ts";
import { withoutLogs } from "../../checks/scope.ts";
import { messagesOf, postponedElection, silentServer } from "../../checks/traffic.ts";

export const checks = (answer: Answer) => checksOf(withoutLogs(answer));

const checksOf = (answer: Answer) => ({
  "new-leader": directed(answer, {
    sentence: "a leader that is cut off is replaced, and steps down when it returns",
    nodes: [3, 5],
    seeds: 8,
    script(d) {
      const old = d.leader();
      d.connect(d.except(old));
      d.leader(d.except(old));
      d.heal();
      const second = d.leader();
      d.crash(second);
      d.leader(d.except(second));
    },
  }),

  minority: directed(answer, {
    sentence: "a minority elects nobody, even if its votes arrive twice",
    nodes: [5, 4],
    seeds: 8,
    links: { duplication: 0.5 },
    script(d) {
      d.connect(["A", "B"], ["C", "D"]);
      d.wait(1_500);
      d.heal();
      d.leader();
    },
  }),

  "late-votes": directed(answer, {
    sentence: "votes from earlier terms do not count",
    nodes: [3],
    seeds: 12,
    script(d) {
      d.reach((cluster) => d.nodes.some((node) => cluster(node).role === "candidate"));
      const candidate = d.nodes.find((node) => d.cluster(node).role === "candidate")!;
      const { term } = d.cluster(candidate);
      const [voter] = d.except(candidate);
      d.block(d.except(candidate, voter), d.nodes);
      const release = d.hold(voter, candidate, 1);
      d.reach((cluster) => cluster(candidate).term > term);
      d.stepBack();
      d.connect();
      d.reach((cluster) => cluster(candidate).role === "candidate" && cluster(candidate).term > term, 700);
      release();
      d.wait(50);
    },
  }),

  "refused-votes": directed(answer, {
    sentence: "a refused candidate does not postpone the next election",
    nodes: [5],
    seeds: 12,
    script(d) {
      for (const node of d.nodes) d.pause(node, 700);
      d.wait(1_500);
      d.verdict = (run) => postponedElection(answer, run);
    },
  }),

  "refused-leader": directed(answer, {
    sentence: "a leader steps down when a reply comes from a higher term",
    nodes: [3],
    seeds: 4,
    script(d) {
      const old = d.leader();
      d.connect(d.except(old));
      const [follower] = d.except(old, d.leader(d.except(old)));
      d.connect(d.except(old), [old, follower]);
      const [sinceMs, { term }] = [d.nowMs, d.cluster(follower)];
      d.wait(500);
      d.verdict = (run) => {
        const own = clusterOf(answer, lastNodes(run))(old);
        // A follower may drop outdated heartbeats without a reply.
        const { length } = messagesOf(run).filter(
          ({ from, to, atMs, arrivesAtMs }) =>
            from === follower && to === old && atMs > sinceMs && arrivesAtMs < d.nowMs,
        );
        if (length < 3 || own.role !== "leader" || own.term >= term) return null;
        const says = `${old} got ${length} messages from ${follower}, which had reached term ${term}, but is still a leader in term ${own.term}.`;
        return fails(says, { reason: "ignores a higher term" });
      };
    },
  }),

  "deaf-leader": directed(answer, {
    sentence: "heartbeats from an earlier term do not prevent an election",
    nodes: [5],
    seeds: 4,
    script(d) {
      const old = d.leader();
      d.block(d.except(old), [old]);
      d.connect(d.except(old));
      const second = d.leader(d.except(old));
      d.heal();
      d.crash(second);
      const rest = d.except(old, second);
      // A server that has stepped down and hears nobody may disrupt every election, unless it uses pre-vote.
      d.expect(
        "no leader",
        (cluster) => cluster(old).role !== "leader" || rest.some((node) => cluster(node).role === "leader"),
        (cluster) =>
          `${second} crashed, and ${rest.join(", ")} elected nobody for 5 seconds while they got outdated heartbeats from ${old}: ${describeRoles(cluster, [old, ...rest])}.`,
      );
    },
  }),

  "deposed-leader": directed(answer, {
    sentence: "a leader that has stepped down can start an election again",
    nodes: [3],
    seeds: 8,
    script(d) {
      d.leader();
      d.wait(700);
      const old = d.leader();
      const [rival] = d.except(old);
      d.connect(d.except(rival));
      d.wait(700);
      d.heal();
      d.reach((cluster) => cluster(old).role === "follower", 700);
      d.stepBack();
      d.connect();
      const sinceMs = d.nowMs + 50;
      d.wait(1_500);
      d.verdict = (run) => silentServer(run, old, sinceMs);
    },
  }),

  "random-elections": random(answer, {
    sentence: "elections stay safe under random faults, and end with one leader",
    nodes: [5, 3, 4],
    seeds: 60,
    harsh: networkFaults,
    mix: null,
  }),
});
