import { defineProtocol, effects } from "lightcone/simulation";

type Operation = { f: "read" } | { f: "add"; value: number };
type State = { values: readonly number[] };

const { reply, sync } = effects<never, never>();

export const server = defineProtocol<State, never, never>({
  name: "server",
  init: () => [{ values: [] }],
  onMessage: {},
  onTimer: {},
  onRequest(state, request) {
    const operation = request.operation as Operation;
    const values = operation.f === "add" ? [...new Set([...state.values, operation.value])] : state.values;
    return [
      { values },
      sync(), // @stage 2
      reply(request.id, operation.f === "read" ? values : null),
    ];
  },
  // @stage 2
  durable: (state) => state,
  onRestart: (saved: State) => [saved],
  // @end
});
