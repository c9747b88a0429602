import { code, type Template, text } from "./blocks.ts";

export const seedSweep: Template = {
  id: "sweep",
  description: "Measure a protocol in many runs, and draw the results as a chart.",
  notebook: {
    title: "A sweep over seeds",
    blocks: [
      text(`
Node A knows a rumor. In every round, each node that knows the rumor tells it to one random peer. How long does it take
until all nodes know it?
`),
      code(
        "gossip",
        "A rumor spreads",
        `
import { defineProtocol, effects } from "lightcone/simulation";

type Message = { type: "Rumor" };
type State = { heardAtMs: number | null };
const { send, setTimer, choose } = effects<Message, "round">();

const nextRound = setTimer("round", { afterMs: 10 });

const gossip = defineProtocol<State, Message, "round">({
  name: "gossip",
  init: ({ self }) => (self === "A" ? [{ heardAtMs: 0 }, nextRound] : [{ heardAtMs: null }]),
  onTimer: { round: (state, { peers }) => [state, choose("peer", peers), nextRound] },
  onChoice: { peer: (state, peer: string) => [state, send(peer, { type: "Rumor" })] },
  onMessage: {
    Rumor: (state, _, { clock }) => (state.heardAtMs === null ? [{ heardAtMs: clock }, nextRound] : [state]),
  },
  eventually: {
    "all nodes know the rumor": {
      withinMs: 150,
      holds: (nodes) => nodes.every(({ state }) => state.heardAtMs !== null),
    },
  },
});
`,
      ),
      text(`
The answer depends on chance, so one run says little. \`sweep\` runs many seeds. It counts the violations of each
property, and it collects the whole numbers that \`measure\` returns.
`),
      code(
        "many-seeds",
        "Many runs of one cluster",
        `
import { type Run, sweep, synchronous, systemModel } from "lightcone/simulation";

const model = systemModel({ timing: synchronous({ deltaMs: 5 }) });

function measure(run: Run<State>) {
  const times = run.worldAt(run.metrics.events - 1).nodes.map(({ state }) => state!.heardAtMs ?? 150);
  return { "time in ms": Math.round(Math.max(...times)) };
}
const sweepOf = (nodes: number) =>
  sweep(gossip, { nodes, model, until: { timeMs: 150 }, trace: true }, { from: 1, count: 20, measure });

sweepOf(8);
`,
      ),
      text(`
Each doubling of the cluster adds only a few rounds, because the number of nodes that spread the rumor grows
exponentially at first.
`),
      code(
        "by-size",
        "The time for each cluster size",
        `
import { quantile } from "lightcone/simulation";

const times = [2, 4, 8, 16].map((nodes) => ({ nodes, all: sweepOf(nodes).measures["time in ms"]! }));

({
  chart: "line",
  x: { label: "Cluster size", unit: "nodes" },
  y: { label: "Time until all nodes know", unit: "ms" },
  series: [
    { name: "Median", points: times.map(({ nodes, all }) => [nodes, quantile(all, 0.5)]) },
    { name: "Slowest run", points: times.map(({ nodes, all }) => [nodes, all.max]) },
  ],
});
`,
      ),
      text(`
**Try it.** Give the x axis \`scale: "log"\`. Then let each node tell two peers in every round: add a second \`choose\`. How
much time does that save?
`),
    ],
  },
};
