import { code, type Template, text } from "./blocks.ts";

export const exploration: Template = {
  id: "explore",
  description: "Try every order of events, and find the one that loses an update.",
  notebook: {
    title: "A model to explore",
    blocks: [
      text(`
Node A stores a counter. Each other node increases it: the node reads the value, adds one, and writes the result back.
`),
      code(
        "counter",
        "A shared counter",
        `
import { defineProtocol, effects } from "lightcone/simulation";

type Message = { type: "Read" } | { type: "Value"; value: number } | { type: "Write"; value: number };
type State = { value: number; writes: number };
const { send } = effects<Message>();

const start: State = { value: 0, writes: 0 };

const counter = defineProtocol<State, Message>({
  name: "counter",
  init: ({ self }) => (self === "A" ? [start] : [start, send("A", { type: "Read" })]),
  onMessage: {
    Read: (state, _, { from }) => [state, send(from, { type: "Value", value: state.value })],
    Value: (state, { value }) => [state, send("A", { type: "Write", value: value + 1 })],
    Write: (state, { value }) => [{ value, writes: state.writes + 1 }],
  },
  onTimer: {},
  always: { "no update is lost": ([a]) => a!.state.value === a!.state.writes },
  sometimes: { "every client has written": (nodes) => nodes[0]!.state.writes === nodes.length - 1 },
});
`,
      ),
      text(`
A simulation tries one order of events, and \`explore\` tries all of them. With one client, the property holds in every
state. With two clients, the explorer finds one of the shortest runs that violate it.
`),
      code(
        "orders",
        "Every order of events",
        `
import { explore } from "lightcone/checkers";
import { asynchronous, systemModel } from "lightcone/simulation";

const model = systemModel({ timing: asynchronous() });

show(explore(counter, { nodes: 2, model }), "One client");
show(explore(counter, { nodes: 3, model }), "Two clients");
`,
      ),
      text(`
**Try it.** Let A accept a \`Write\` only if its value is one more than the counter. Otherwise A answers with its current
\`Value\`, and the client tries again. Does the property hold now? How many states does a third client add?
`),
    ],
  },
};
