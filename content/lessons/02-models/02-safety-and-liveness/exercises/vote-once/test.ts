import { explore } from "lightcone/checkers";
import { judge, overInputs, overSeeds, type Picker } from "lightcone/checkers/judge";
import { asynchronous, crash, crashStop, systemModel } from "lightcone/simulation";

const _protocol = election(grants, wins);
const _calm = systemModel({ timing: asynchronous({ medianMs: 20 }) });
const _crashing = systemModel({ timing: asynchronous({ medianMs: 20 }), failures: crashStop({ f: 1 }) });
const _without = (node: string) => ({ nodes: 3, model: _crashing, faults: [crash(node, { atMs: 1 })] });

/** Whether a candidate leads at some moment while these votes arrive. */
const _leads = (votes: string[], cluster: string[]) =>
  votes.some((_, last) => wins(votes.slice(0, last + 1).sort(), cluster));

const _bothLead = (camps: string[][], cluster: string[]) => camps.every((votes) => _leads(votes, cluster));

function _splitVote(pick: Picker) {
  const cluster = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"].slice(0, pick.integer(2, 26));
  const voters = pick.shuffled(cluster);
  const size = pick.oneOf([...cluster.keys()].slice(1));
  const camps = [voters.slice(0, size), voters.slice(size)];
  return {
    args: [camps, cluster] as const,
    story: `Of ${cluster.length} nodes, ${camps.map((votes) => `${votes[0]} gets the votes of ${votes.join(", ")}`).join(", and ")}.`,
    check: (bothLead: boolean) => !bothLead || "Both lead.",
  };
}

judge({
  "a node that has not voted yet votes for the first candidate that asks": () =>
    grants(null, "B") || "B asks first, and the node refuses.",

  "a node that has voted for B does not vote for C": () =>
    !grants("B", "C") || "C asks next, and gets the node's vote too.",

  "at most one of three nodes leads, in every order of events": () =>
    explore(_protocol, { nodes: 3, model: _calm }),

  "at most one of two nodes leads, in 300 runs": () =>
    overSeeds(_protocol, { nodes: 2, model: _calm }, { count: 300 }),

  "at most one of four nodes leads, in 300 runs": () =>
    overSeeds(_protocol, { nodes: 4, model: _calm }, { count: 300 }),

  "at most one of six nodes leads, in 300 runs": () =>
    overSeeds(_protocol, { nodes: 6, model: _calm }, { count: 300 }),

  "if one of three nodes has crashed, another one can still become the leader": () =>
    overSeeds(_protocol, _without("A"), { count: 50 }),

  "a node can also become the leader if B has crashed": () =>
    overSeeds(_protocol, _without("B"), { count: 50 }),

  "a node can also become the leader if C has crashed": () =>
    overSeeds(_protocol, _without("C"), { count: 50 }),

  "if each node votes only once, at most one leads in clusters of other sizes": () =>
    overInputs(_bothLead, _splitVote, { count: 500 }),
});
