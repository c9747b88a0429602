import { fails, judge, overSeeds } from "lightcone/checkers/judge";
import { clog, isolate, lossy, simulate, synchronous, systemModel, type NodeId } from "lightcone/simulation";

const _abc = ["A", "B", "C"];
const _wires = _abc.flatMap((from) => _abc.filter((to) => to !== from).map((to) => [from, to] as const));
const _election: ReturnType<typeof voting> = {
  ...voting(choose, leads),
  picture: {
    narrate({ node, timer, state }) {
      if (timer === null) return undefined;
      const { report, leads: isLeader } = state["inner"] as Voter;
      const others = report.hears.filter((other) => other !== node).join(" and ") || "nobody else";
      return `${node} has heard from ${others} in this round, and ${isLeader ? "leads" : `votes for ${report.follows}`}.`;
    },
  },
};

/** The execution for each of the 64 sets of wires that can be cut. */
const _all = Array.from({ length: 64 }, (_, set) => {
  const cut = _wires.filter((_, i) => set & (1 << i));
  const run = simulate(_election, {
    nodes: 3,
    model,
    faults: cut.map(([from, to]) => clog(from, to, { atMs: 0 })),
  });
  const isWhole = (a: NodeId, b: NodeId) => !cut.some((wire) => wire.includes(a) && wire.includes(b));
  const wires = cut.map(([from, to]) => `${from} → ${to}`).join(", ") || "no wire";
  return { run, wires, hasPair: isWhole("A", "B") || isWhole("A", "C") || isWhole("B", "C") };
});

const _withoutC = simulate(_election, { nodes: 3, model, faults: [isolate("C", { atMs: 0 })] });

const _hasLeader = (run: typeof _withoutC) =>
  run.worldAt(run.trace.length - 1).nodes.some(({ state }) => state?.inner.leads);

judge({
  "two nodes never lead in the same round when C is cut off": () => _withoutC,

  "two nodes never lead in the same round, whichever of the six wires are cut": () => {
    const wrong = _all.filter(({ run }) => run.violations.length > 0);
    return (
      wrong.length === 0 ||
      fails("“no two nodes lead in the same round” is violated.", {
        reason: "two",
        shows: wrong[0]!.run,
      })
    );
  },

  "some node leads when no wire is cut": () => _hasLeader(_all[0]!.run) || "No node leads.",

  "some node leads when C is cut off": () => _hasLeader(_withoutC) || "No node leads.",

  "some node leads whenever two nodes hear each other": () => {
    const wrong = _all.filter(({ run, hasPair }) => hasPair && !_hasLeader(run));
    return (
      wrong.length === 0 ||
      fails(
        `After we cut ${wrong[0]!.wires}, two nodes still hear each other, but the run ends without a leader.`,
        {
          reason: "none",
          shows: wrong[0]!.run,
        },
      )
    );
  },

  "two nodes never lead in the same round, in 100 runs that lose every third message": () =>
    overSeeds(
      _election,
      {
        nodes: 3,
        model: systemModel({ timing: synchronous({ deltaMs: 40 }), links: lossy({ probability: 0.33 }) }),
      },
      { count: 100 },
    ),
});
