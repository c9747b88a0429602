import { code, type Template, text } from "./blocks.ts";

export const shrinking: Template = {
  id: "shrink",
  description: "Reduce a long run with random faults to the few events that matter.",
  notebook: {
    title: "Shrink a failure",
    blocks: [
      text(`
Node A leads and sends heartbeats. A node that hears none for a while takes over. Later nodes wait longer, so that only
one of them takes over after a crash.
`),
      code(
        "takeover",
        "A standby takes over",
        `
import { type Context, defineProtocol, effects } from "lightcone/simulation";

type Message = { type: "Heartbeat" };
type State = { leads: boolean };
const { broadcast, setTimer } = effects<Message, "act">();

const lead = ({ peers }: Context) =>
  [{ leads: true }, ...broadcast(peers, { type: "Heartbeat" }), setTimer("act", { afterMs: 50 })] as const;
const follow = ({ self, cluster }: Context) =>
  [{ leads: false }, setTimer("act", { afterMs: 120 * cluster.indexOf(self) })] as const;

const takeover = defineProtocol<State, Message, "act">({
  name: "takeover",
  init: (context) => (context.self === "A" ? lead(context) : follow(context)),
  onMessage: { Heartbeat: (state, _, context) => (state.leads ? [state] : follow(context)) },
  onTimer: { act: (_, context) => lead(context) },
  always: { "at most one node leads": (nodes) => nodes.filter(({ up, state }) => up && state.leads).length <= 1 },
});
`,
      ),
      text(`
Random faults break this protocol, but the run is too long to show why.
`),
      code(
        "long-run",
        "A run with random faults",
        `
import { asynchronous, crashStop, lossy, randomFaults, simulate, systemModel } from "lightcone/simulation";

const seed = 1;
const nodes = ["A", "B", "C", "D", "E"];
const model = systemModel({
  timing: asynchronous({ medianMs: 5 }),
  failures: crashStop({ f: 1 }),
  links: lossy({ probability: 0 }),
});
const faults = randomFaults({ seed, nodes, model, count: 10, withinMs: 600 });

const failure = simulate(takeover, { nodes, model, faults, seed, until: { timeMs: 800 } });
failure;
`,
      ),
      text(`
\`shrink\` removes nodes, faults and events as long as the same property fails. The small run shows the cause: a standby
cannot distinguish a crashed leader from one whose heartbeats do not arrive.
`),
      code(
        "small-run",
        "The same failure, shrunk",
        `
import { shrink } from "lightcone/checkers";

const smallest = shrink(failure);
console.log(smallest.story);
smallest.run;
`,
      ),
      text(`
**Try it.** Change the seed. Does another failure shrink to the same story? Then let the standbys wait twice as long.
Does that remove the mistake, or only hide it?
`),
    ],
  },
};
