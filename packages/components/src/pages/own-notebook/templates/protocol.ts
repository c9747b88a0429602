import { code, type Template, text } from "./blocks.ts";

export const protocol: Template = {
  id: "protocol",
  description: "Write handlers and properties for a small protocol, and run it.",
  notebook: {
    title: "A protocol",
    blocks: [
      text(`
Node A announces a value and waits until every other node has confirmed it. All nodes run the same handlers. A handler
returns a list: the node's next state, and then its effects, such as messages to send.
`),
      code(
        "announce",
        "The protocol",
        `
import { defineProtocol, effects } from "lightcone/simulation";

type Message = { type: "Announce"; value: string } | { type: "Confirm" };
type State = { value: string | null; missing: number };
const { send, broadcast } = effects<Message>();

const announce = defineProtocol<State, Message>({
  name: "announce",
  init: ({ self, peers }) =>
    self === "A"
      ? [{ value: "noon", missing: peers.length }, ...broadcast(peers, { type: "Announce", value: "noon" })]
      : [{ value: null, missing: 0 }],
  onMessage: {
    Announce: (state, { value }, { from }) => [{ ...state, value }, send(from, { type: "Confirm" })],
    Confirm: (state) => [{ ...state, missing: state.missing - 1 }],
  },
  onTimer: {},
  always: {
    "A stops waiting only when all nodes have the value": (nodes) =>
      nodes[0]!.state.missing > 0 || nodes.every(({ state }) => state.value !== null),
  },
  eventually: {
    "A stops waiting": { withinMs: 500, holds: (nodes) => nodes[0]!.state.missing <= 0 },
  },
});
`,
      ),
      text(`
The simulator checks \`always\` after every event, and \`eventually\` must become true in time. The model says what the
network may do: here every message arrives, and soon. Press **Back** and **Next** to see how the states change.
`),
      code(
        "run",
        "One run",
        `
import { simulate, synchronous, systemModel } from "lightcone/simulation";

const model = systemModel({ timing: synchronous({ deltaMs: 50 }) });

simulate(announce, { nodes: 4, model, seed: 1 });
`,
      ),
      text(`
**Try it.** Change the seed and the number of nodes. Then let A start with \`missing: 1\`, so that it waits for only one
confirmation. Can you find a seed that violates a property?
`),
    ],
  },
};
