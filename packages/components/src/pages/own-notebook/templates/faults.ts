import { code, type Template, text } from "./blocks.ts";

export const faults: Template = {
  id: "faults",
  description: "Lose one message, and watch a retry charge a customer twice.",
  notebook: {
    title: "A protocol with faults",
    blocks: [
      text(`
Shop A asks bank B to charge a customer. Messages can be lost, so A repeats its request until it has a receipt.
`),
      code(
        "payment",
        "A payment with retries",
        `
import { defineProtocol, effects } from "lightcone/simulation";

type Message = { type: "Charge" } | { type: "Receipt" };
type State = { charges: number; hasReceipt: boolean };
const { send, setTimer, cancelTimer } = effects<Message, "retry">();

const start: State = { charges: 0, hasReceipt: false };
const request = [send("B", { type: "Charge" }), setTimer("retry", { afterMs: 100 })];

const payment = defineProtocol<State, Message, "retry">({
  name: "payment",
  init: ({ self }) => (self === "A" ? [start, ...request] : [start]),
  onMessage: {
    Charge: (state, _, { from }) => [{ ...state, charges: state.charges + 1 }, send(from, { type: "Receipt" })],
    Receipt: (state) => [{ ...state, hasReceipt: true }, cancelTimer("retry")],
  },
  onTimer: { retry: (state) => [state, ...request] },
  always: { "the customer is charged at most once": ([, bank]) => bank!.state.charges <= 1 },
  eventually: { "the shop gets a receipt": { withinMs: 1000, holds: ([shop]) => shop!.state.hasReceipt } },
});
`,
      ),
      text(`
A fault makes one thing go wrong, and the model must allow it. These links lose only the messages that you name. A lost
request does no harm. A lost receipt looks the same to the shop, but the bank charges the customer twice.
`),
      code(
        "losses",
        "Two lost messages",
        `
import { drop, lossy, simulate, synchronous, systemModel } from "lightcone/simulation";

const model = systemModel({ timing: synchronous({ deltaMs: 40 }), links: lossy({ probability: 0 }) });

show(simulate(payment, { nodes: 2, model, faults: [drop("A", "B", { nth: 1 })] }), "The request is lost");
show(simulate(payment, { nodes: 2, model, faults: [drop("B", "A", { nth: 1 })] }), "The receipt is lost");
`,
      ),
      text(`
**Try it.** Change the handler of \`Charge\` so that both runs keep both properties. Then click a node, a link or a
message in a picture to add more faults.
`),
    ],
  },
};
