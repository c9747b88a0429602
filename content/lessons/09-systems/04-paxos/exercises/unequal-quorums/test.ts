import { explore } from "lightcone/checkers";
import { fails, judge } from "lightcone/checkers/judge";
import { explorable, flexible, type State, symmetryOf } from "lightcone/protocols/paxos";
import { asynchronous, type NodeView, systemModel } from "lightcone/simulation";

const _isQuorum = flexible(sizes);

judge({
  "no order of events leads to two values": () => {
    const { verdict } = explore(explorable({ isQuorum: _isQuorum }), {
      nodes: 4,
      model: systemModel({ timing: asynchronous() }),
      bounds: {
        within: {
          "a ballot each": (nodes: readonly NodeView<State>[]) =>
            nodes.every(({ state }) => state.ballot <= 2),
        },
      },
      symmetry: symmetryOf(["C", "D"]),
      limits: { states: 200_000 },
    });
    return (
      verdict.kind !== "illegal" ||
      fails("With these sizes, two different values can be chosen.", {
        reason: verdict.counterexample.property,
      })
    );
  },

  "a new leader can be elected while one node is down": () =>
    sizes.toPrepare <= 3 || "Only three nodes are left to promise, and your leader needs more.",

  "a command waits for at most two nodes, including the leader": () =>
    sizes.toAccept <= 2 ||
    fails(`It waits for ${sizes.toAccept} nodes.`, {
      reason: sizes.toPrepare < sizes.toAccept ? "reversed" : "too many",
    }),
});
