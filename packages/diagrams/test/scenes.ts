/** A register on two nodes that answers at once, and a game on it. */
import { checkLinearizability, register } from "@lightcone/checkers";
import {
  asynchronous,
  constant,
  crashRecovery,
  defineProtocol,
  effects,
  links,
  simulate,
  systemModel,
} from "@lightcone/simulation";

const { broadcast, reply } = effects();

export const eager = defineProtocol({
  name: "eager",
  init: () => [null],
  onRequest: (value, { id, operation }, { peers }) =>
    operation.f === "read"
      ? [value, reply(id, value)]
      : [operation.value, reply(id, null), ...broadcast(peers, { type: "Copy", value: operation.value })],
  onMessage: { Copy: (_, { value }) => [value] },
  onTimer: {},
  view: (value) => ({ value }),
});

export const model = systemModel({
  timing: asynchronous(),
  links: links({ latency: constant({ ms: 10 }), loss: 0 }),
  failures: crashRecovery({ f: 1 }),
});

export const game = simulate(eager, { nodes: 2, model }).drawn({
  moves: {
    write: { client: "Ann", at: "A", operation: (n) => ({ f: "write", value: n }) },
    read: { client: "Bob", at: "B", operation: { f: "read" } },
    cut: { cut: ["A", "B"] },
  },
  check: (history) => checkLinearizability(register, history),
  goal: { text: "Get a wrong answer.", moves: 3 },
});

export const captionsOf = ({ steps }) =>
  steps.map(({ words, stress }) => `${words()} ${stress?.text ?? ""}`.trim());
