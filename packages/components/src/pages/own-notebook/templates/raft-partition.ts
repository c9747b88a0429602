import { code, type Template, text } from "./blocks.ts";

export const raftPartition: Template = {
  id: "raft-partition",
  description: "Cut off Raft's leader, and watch the majority elect a new one.",
  notebook: {
    title: "Raft under a partition",
    blocks: [
      text(`
Every protocol of the course can be imported. Here three Raft servers elect a leader. Then a partition separates that
leader from the others for a while. A fault can pick its node with a function, at the moment when it happens.
`),
      code(
        "cut-off",
        "The leader is cut off",
        `
import { raft, type State } from "lightcone/protocols/raft";
import { asynchronous, constant, isolate, links, type NodeView, simulate, systemModel } from "lightcone/simulation";

const leader = (nodes: readonly NodeView<State>[]) => nodes.find(({ state }) => state.role === "leader")?.id ?? null;

const run = simulate(raft(), {
  nodes: 3,
  model: systemModel({ timing: asynchronous(), links: links({ loss: 0, latency: constant({ ms: 10 }) }) }),
  faults: [isolate(leader, { atMs: 400, forMs: 500 })],
  until: { timeMs: 1100 },
  seed: 1,
});
run;
`,
      ),
      text(`
The majority elects a new leader in a higher term. The old leader hears nothing of this, so for a while two servers
believe that they lead. Raft is still safe: the old leader cannot commit anything without a majority. It steps down when
the partition heals.
`),
      code(
        "roles",
        "Every change of a role",
        `
const changes: (string | number)[][] = [];
for (let event = 0; event < run.metrics.events; event++) {
  const { timeMs, nodes } = run.worldAt(event);
  if (nodes.some(({ state }) => state === null)) continue; // a server has not started yet
  const roles = nodes.map(({ state }) => state!.role + " in term " + state!.term);
  if (roles.join() !== changes.at(-1)?.slice(1).join()) changes.push([Math.round(timeMs), ...roles]);
}

({ columns: ["Time (ms)", ...run.nodes], rows: changes });
`,
      ),
      text(`
**Try it.** Cut off a follower instead. What happens to the leader when that follower returns? Then use
\`raft\` with the option \`preVote: true\`, and compare.
`),
    ],
  },
};
