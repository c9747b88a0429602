/** A token ring as a student writes it after "Write a protocol in ten minutes": one cell for the protocol, one for a run. */
export const protocol = `import { defineProtocol, effects } from "lightcone/simulation";

type Message = { type: "Token" };
type State = { hasToken: boolean; turns: number };
const { send, setTimer } = effects<Message, "pass">();

const ring = defineProtocol<State, Message, "pass">({
  name: "token ring",
  init: ({ self }) =>
    self === "A" ? [{ hasToken: true, turns: 1 }, setTimer("pass", { afterMs: 10 })] : [{ hasToken: false, turns: 0 }],
  onMessage: {
    Token: ({ turns }) => [{ hasToken: true, turns: turns + 1 }, setTimer("pass", { afterMs: 10 })],
  },
  onTimer: {
    pass(state, { self, cluster }) {
      const next = cluster[(cluster.indexOf(self) + 1) % cluster.length]!;
      return [{ ...state, hasToken: false }, send(next, { type: "Token" })];
    },
  },
  always: { "at most one node has the token": (nodes) => nodes.filter(({ state }) => state.hasToken).length <= 1 },
  eventually: {
    "every node gets a turn": { withinMs: 100, holds: (nodes) => nodes.every(({ state }) => state.turns > 0) },
  },
});`;

export const run = `import { links, simulate, synchronous, systemModel } from "lightcone/simulation";

const model = systemModel({ timing: synchronous({ deltaMs: 20 }), links: links({ loss: 0 }) });

simulate(ring, { nodes: 3, model, seed: 1, until: { timeMs: 150 } });`;
