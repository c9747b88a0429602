import { defineProtocol, effects } from "lightcone/simulation";

type Operation = { f: "broadcast"; value: number } | { f: "read" };
type State = { values: number[] };
type Message = { type: "Gossip"; value: number };

const { reply, broadcast } = effects<Message>();

function learn(state: State, value: number, neighbors: readonly string[]) {
  if (state.values.includes(value)) return [state] as const;
  const next = { values: [...state.values, value] };
  return [next, ...broadcast(neighbors, { type: "Gossip", value })] as const;
}

export const broadcaster = defineProtocol<State, Message>({
  name: "flooding",
  init: () => [{ values: [] }],
  onRequest(state, request, { neighbors }) {
    const operation = request.operation as Operation;
    if (operation.f === "read") return [state, reply(request.id, state.values)];
    return [...learn(state, operation.value, neighbors), reply(request.id, null)];
  },
  onMessage: { Gossip: (state, { value }, { neighbors }) => learn(state, value, neighbors) },
  onTimer: {},
});
