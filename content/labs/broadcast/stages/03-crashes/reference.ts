import { defineProtocol, effects } from "lightcone/simulation";

type Operation = { f: "broadcast"; value: number } | { f: "read" };
type State = { values: number[] };
type Message = { type: "Gossip"; values: number[] };
type Timer = "tick";

const { reply, broadcast, setTimer, sync } = effects<Message, Timer>();
const nextTick = setTimer("tick", { afterMs: 150 });

const learn = (state: State, values: number[]): State => ({
  values: [...new Set([...state.values, ...values])],
});

export const broadcaster = defineProtocol<State, Message, Timer>({
  name: "anti-entropy",
  init: () => [{ values: [] }, nextTick],
  onRequest(state, request) {
    const operation = request.operation as Operation;
    if (operation.f === "read") return [state, sync(), reply(request.id, state.values)];
    return [learn(state, [operation.value]), sync(), reply(request.id, null)];
  },
  onMessage: { Gossip: (state, { values }) => [learn(state, values)] },
  onTimer: {
    tick: (state, { neighbors }) => [
      state,
      nextTick,
      ...broadcast(neighbors, { type: "Gossip", values: state.values }),
    ],
  },
  durable: (state) => state,
  onRestart: (state: State) => [state, nextTick],
});
