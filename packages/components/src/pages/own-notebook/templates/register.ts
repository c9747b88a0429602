import { code, type Template, text } from "./blocks.ts";

export const register: Template = {
  id: "register",
  description: "Let clients use a register on three nodes, and check what they see.",
  notebook: {
    title: "A replicated register",
    blocks: [
      text(`
Three nodes keep copies of one value. The node that gets a write stores it, sends it to its peers, and answers at once.
A read returns the local copy. \`onRequest\` handles the requests of clients, and \`reply\` answers them.
`),
      code(
        "copies",
        "A register that does not wait",
        `
import { defineProtocol, effects } from "lightcone/simulation";

type Message = { type: "Copy"; value: number };
type Operation = { f: "read" } | { f: "write"; value: number };
type State = { value: number | null };
const { broadcast, reply } = effects<Message>();

const copies = defineProtocol<State, Message>({
  name: "copies",
  init: () => [{ value: null }],
  onRequest(state, request, { peers }) {
    const operation = request.operation as Operation;
    if (operation.f === "read") return [state, reply(request.id, state.value)];
    const { value } = operation;
    return [{ value }, ...broadcast(peers, { type: "Copy", value }), reply(request.id, null)];
  },
  onMessage: { Copy: (_, { value }) => [{ value }] },
  onTimer: {},
});
`,
      ),
      text(`
Ann writes at A. After she has her answer, Ben reads at C. The message from A to C is slow, so Ben gets the old value,
and the history is not linearizable.
`),
      code(
        "clients",
        "Two clients",
        `
import { casRegister, checkLinearizability } from "lightcone/checkers";
import { asynchronous, constant, delay, links, scripted, simulate, systemModel } from "lightcone/simulation";

const options = {
  nodes: 3,
  model: systemModel({ timing: asynchronous(), links: links({ latency: constant({ ms: 10 }) }) }),
  faults: [delay("A", "C", { nth: 1, forMs: 150 })],
  workload: scripted([
    { client: "Ann", atMs: 0, at: "A", operation: { f: "write", value: 1 } },
    { client: "Ben", atMs: 80, at: "C", operation: { f: "read" } },
  ]),
};

const run = simulate(copies, options);
show(run, "The messages");
show({ history: run.history, verdict: checkLinearizability(casRegister, run.history) }, "What the clients saw");
`,
      ),
      text(`
The protocol ABD waits for a majority in every write and every read. Any two majorities overlap, so Ben finds the new
value, although the same link is slow.
`),
      code(
        "majorities",
        "The same clients with ABD",
        `
import { casRegister, checkLinearizability } from "lightcone/checkers";
import { abd } from "lightcone/protocols/abd";
import { simulate } from "lightcone/simulation";

const { history } = simulate(abd(), options);

({ history, verdict: checkLinearizability(casRegister, history) });
`,
      ),
      text(`
**Try it.** Let Ben read at B. Then let him read at C again, and repair the first protocol: A answers a write only after
all peers have confirmed their copies. What does that cost if a node crashes?
`),
    ],
  },
};
