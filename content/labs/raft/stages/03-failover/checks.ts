import { fails } from "lightcone/checkers/judge";
import { type Answer, type Cluster } from "../../checks/cluster.ts";
import type { Director } from "../../checks/director.ts";
import { directed, networkFaults, random } from "../../checks/scenarios.ts";
import { withoutLogs } from "../../checks/scope.ts";
import { messagesOf, postponedElection, silentServer } from "../../checks/traffic.ts";

/** All timers fire together, so several candidates refuse each other. */
function refuseRivals(d: Director) {
  for (const node of d.nodes) d.pause(node, 700);
  const hasRivals = d.seek((cluster) => {
    const terms = d.nodes.map(cluster).flatMap(({ role, term }) => (role === "candidate" ? [term] : []));
    return new Set(terms).size < terms.length;
  }, 1_500);
  d.wait(800);
  d.leader();
  d.verdict = (run) => postponedElection(d.answer, run);
  if (!hasRivals) d.giveUp();
}

/**
 * A request for a vote arrives just before a follower's timeout, when its vote is long gone. Only the time of its next
 * message is judged, so the server may also count ticks or keep a deadline.
 */
function refuseLateRequest(d: Director) {
  d.reach((cluster) => d.nodes.some((node) => cluster(node).role === "candidate"));
  const candidate = d.nodes.find((node) => d.cluster(node).role === "candidate")!;
  const others = d.except(candidate);
  d.stepBack();
  const releases = others.map((node) => d.hold(candidate, node, 1));
  d.wait(2);
  d.block([candidate], others);
  const leader = d.leader(others);
  const voter = others.find((node) => node !== leader && d.cluster(node).votedFor === leader);
  d.wait(20);
  d.connect();
  d.wait(20);
  const campaignIn = (messages: ReturnType<typeof messagesOf>, sinceMs: number) =>
    messages.find(({ from, to, atMs }) => from === voter && to !== candidate && atMs > sinceMs);
  const dueMs = campaignIn(d.messages(700), d.nowMs + 5)?.atMs ?? d.giveUp();
  d.wait(dueMs - 5 - d.nowMs);
  releases[others.indexOf(voter!)]!();
  d.wait(120);
  d.verdict = (run) => {
    if (campaignIn(messagesOf(run), dueMs - 5)) return null;
    const says = `${voter} was about to start an election, but put it off after a request for a vote from ${candidate} that it had to refuse.`;
    return fails(says, { reason: "refusal restarts the timer" });
  };
}

export const checks = (answer: Answer) => checksOf(withoutLogs(answer));

const checksOf = (answer: Answer) => ({
  "new-leader": directed(answer, {
    sentence: "a leader that is cut off is replaced, and steps down when it returns",
    advice: {
      "no leader":
        "Followers must replace a silent leader. Do they start an election, and does the old leader step down when it sees a higher term?",
    },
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
    situation: "a candidate that got no votes tried again in a later term",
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
    situation: "a server got a request for a vote that it had to refuse",
    nodes: [5],
    seeds: 16,
    script: (d) => d.variant(refuseRivals, refuseRivals, refuseRivals, refuseLateRequest)(d),
  }),

  "refused-leader": directed(answer, {
    sentence: "a leader steps down when it hears of a higher term, even in a reply",
    nodes: [3],
    seeds: 4,
    script(d) {
      const old = d.leader();
      d.connect(d.except(old));
      const [follower] = d.except(old, d.leader(d.except(old)));
      d.connect(d.except(old), [old, follower]);
      const sinceMs = d.nowMs;
      const { term } = d.cluster(follower);
      const hasYielded = (cluster: Cluster) => cluster(old).role !== "leader" || cluster(old).term >= term;
      if (d.seek(hasYielded, 500)) return d.wait(500);
      const { length } = d
        .messages()
        .filter(
          ({ from, to, atMs, arrivesAtMs }) =>
            from === follower && to === old && atMs > sinceMs && arrivesAtMs < d.nowMs,
        );
      if (length >= 3)
        d.fail(
          "ignores a higher term",
          hasYielded,
          (cluster) =>
            `${old} got ${length} messages from ${follower}, which had reached term ${term}, but is still a leader in term ${cluster(old).term}.`,
        );
      // A follower may drop outdated heartbeats without a reply. The old leader then learns the term from the new one.
      d.heal();
      d.leader();
    },
  }),

  "deaf-leader": directed(answer, {
    sentence: "heartbeats from an earlier term do not prevent an election",
    advice: {
      "no leader":
        "A heartbeat from an earlier term must be refused. Does it restart the election timer by mistake?",
    },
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
        () =>
          `The leader ${second} crashed, and ${rest.join(", ")} elected nobody for 5 seconds while they got outdated heartbeats from ${old}.`,
      );
    },
  }),

  "deposed-leader": directed(answer, {
    sentence: "a leader that has stepped down can start an election again",
    situation: "a leader became a follower after it had been replaced",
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
      const isDeposed = (cluster: Cluster) => cluster(old).role === "follower";
      // With pre-vote, a server that was cut off deposes nobody, so the others have to elect a successor.
      if (!d.seek(isDeposed, 700)) {
        d.connect(d.except(old));
        d.leader(d.except(old));
        d.heal();
        d.reach(isDeposed);
      }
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
