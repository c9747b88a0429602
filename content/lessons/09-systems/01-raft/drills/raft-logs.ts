import { defineDrill, type DrillRandom, field, listed, logSketch } from "lightcone/checkers/drill";

/** The terms of each server's entries. */
type Logs = Record<string, number[]>;
type Cluster = { logs: Logs; leader: string; term: number };

const servers = ["A", "B", "C", "D", "E"];
const majority = 3;

const isUpToDate = (candidate: number[], own: number[]) =>
  candidate.at(-1) === own.at(-1) ? candidate.length >= own.length : candidate.at(-1)! > own.at(-1)!;

const votersFor = (logs: Logs, candidate: string, running = servers) =>
  running.filter((voter) => isUpToDate(logs[candidate]!, logs[voter]!));

/** The servers that have the leader's entry at an index. */
const holders = ({ logs, leader }: Cluster, index: number) =>
  servers.filter((server) => logs[server]![index - 1] === logs[leader]![index - 1]);

/** The index of the leader's last entry that a majority has. */
const lastShared = (cluster: Cluster) =>
  cluster.logs[cluster.leader]!.filter((_, place) => holders(cluster, place + 1).length >= majority).length;

const termAt = ({ logs, leader }: Cluster, index: number) => logs[leader]![index - 1];

/** Plays a few terms by Raft's rules, so that the logs could really occur. */
function clusterOf(random: DrillRandom): Cluster {
  const logs: Logs = Object.fromEntries(servers.map((server) => [server, [1]]));
  const lastTerm = random.integer(3, 4);
  let leader = "";
  for (let term = 1; term <= lastTerm; term++) {
    leader = random.pick(servers.filter((server) => votersFor(logs, server).length >= majority));
    const log = [...logs[leader]!, ...Array<number>(random.integer(1, 3)).fill(term)];
    logs[leader] = log;
    for (const follower of servers.filter(() => random.chance(term === lastTerm ? 0.6 : 0.25))) {
      const sent = log.slice(0, random.integer(log.length - 2, log.length));
      if (sent.some((entry, place) => logs[follower]![place] !== entry)) logs[follower] = sent;
    }
  }
  return { logs, leader, term: lastTerm };
}

function describeEntry(cluster: Cluster, index: number): string {
  const term = termAt(cluster, index);
  if (term === undefined) return `The leader has no entry at index ${index}.`;
  const copies = holders(cluster, index);
  const entry = `The leader's entry at index ${index} is on ${listed(copies)}`;
  if (copies.length < majority) return `${entry}, which is not a majority.`;
  if (term === cluster.term)
    return `${entry}, and is from its own term. That commits it, and all entries before it.`;
  return `${entry}, but it is from term ${term}. A leader counts copies only for entries of its own term.`;
}

function describeElection(logs: Logs, candidate: string, running: string[]): string {
  const log = logs[candidate]!;
  const voters = votersFor(logs, candidate, running);
  const others = voters.filter((voter) => voter !== candidate);
  return (
    `${candidate}'s log ends in term ${log.at(-1)}, at index ${log.length}. It can get votes from ${listed(["itself", ...others])}: ` +
    `${voters.length} of 5, ${voters.length >= majority ? "a majority" : "too few"}.`
  );
}

export default defineDrill((random) => {
  // The trap of figure 8: a majority has only an entry of an earlier term.
  const canCommit = random.chance(0.6);
  let cluster: Cluster;
  let shared: number;
  do {
    cluster = clusterOf(random);
    shared = lastShared(cluster);
  } while (
    shared === 1 ||
    (termAt(cluster, shared) === cluster.term) !== canCommit ||
    Object.values(cluster.logs).some((log) => log.length > 8)
  );

  const { logs, leader, term } = cluster;
  const committed = canCommit ? shared : 1;
  const staysDown = random.chance(0.5);
  const running = servers.filter((server) => !staysDown || server !== leader);
  const winners = running.filter((server) => votersFor(logs, server, running).length >= majority);
  const restriction =
    "A voter refuses if its own log ends in a later term, or ends in the same term and is longer.";
  return {
    question:
      `Each box is an entry in a Raft log, and shows its term. ${leader} leads term ${term}, and its \`commitIndex\` is 1. ` +
      "Now it learns how far each log matches its own. What is its `commitIndex` then?\n" +
      `Before any log changes, ${leader} crashes and ${staysDown ? "stays down" : "restarts"}. Which servers could win the next election?`,
    picture: logSketch(logs),
    fields: {
      committed: field.number({
        label: `${leader}'s commitIndex before the crash`,
        key: committed,
        explain(given) {
          if (given < 1) return "Index 1 is already committed, and stays so.";
          return given > committed
            ? describeEntry(cluster, given)
            : `${leader} can go beyond ${given}. ${describeEntry(cluster, committed)}`;
        },
      }),
      winners: field.choices({
        label: "Servers that could win",
        options: servers,
        key: winners,
        explain(given) {
          const server = servers.find((each) => given.includes(each) !== winners.includes(each))!;
          return running.includes(server)
            ? `${describeElection(logs, server, running)} ${restriction}`
            : `${server} stays down.`;
        },
      }),
    },
    worked: [
      `${describeEntry(cluster, shared)} No later entry is on a majority, so \`commitIndex\` is ${committed}.`,
      restriction,
      ...running.map((server) => describeElection(logs, server, running)),
    ].join("\n"),
  };
});
