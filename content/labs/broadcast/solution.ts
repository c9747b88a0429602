import { type Context, defineProtocol, effects } from "lightcone/simulation";

type Operation = { f: "broadcast"; value: number } | { f: "read" };
type State = {
  values: number[];
  /** For each neighbor, the values that it may not have yet. */
  unconfirmed: Record<string, number[]>;
  ticks: number; // @stage 5
};
type Message = { type: "Gossip"; values: number[] } | { type: "Ack"; values: number[] };
type Timer = "tick";

const { reply, send, setTimer, sync } = effects<Message, Timer>();
const nextTick = setTimer("tick", { afterMs: 150 });

function without(values: number[], others: number[]): number[] {
  const excluded = new Set(others);
  return values.filter((value) => !excluded.has(value));
}

const startWith = (values: number[], { neighbors }: Context): State => ({
  values,
  unconfirmed: Object.fromEntries(neighbors.map((node) => [node, values])),
  ticks: 0, // @stage 5
});

function learn(state: State, values: number[]): State {
  const news = without(values, state.values);
  if (news.length === 0) return state;
  const lists = Object.entries(state.unconfirmed).map(([node, list]) => [node, [...list, ...news]]);
  return {
    ...state,
    values: [...state.values, ...news],
    unconfirmed: Object.fromEntries(lists),
  };
}

const confirm = (state: State, node: string, values: number[]): State => ({
  ...state,
  unconfirmed: { ...state.unconfirmed, [node]: without(state.unconfirmed[node]!, values) },
});

// @stage 5
/** The first node is a hub, which is fast. One more neighbor in turn makes up for a hub that is gone or out of reach. */
function partners({ ticks }: State, { self, cluster, neighbors }: Context) {
  if (self === cluster[0]) return neighbors;
  return neighbors.filter((node, place) => node === cluster[0] || place === ticks % neighbors.length);
}
// @end

const gossip = (state: State, nodes: readonly string[]) =>
  nodes.flatMap((node) => {
    const values = state.unconfirmed[node]!;
    return values.length === 0 ? [] : [send(node, { type: "Gossip", values })];
  });

export const broadcaster = defineProtocol<State, Message, Timer>({
  name: "gossip with acknowledgments",
  init: (context) => [startWith([], context), nextTick],

  onRequest(state, request) {
    const operation = request.operation as Operation;
    if (operation.f === "read") return [state, sync(), reply(request.id, state.values)];
    return [learn(state, [operation.value]), sync(), reply(request.id, null)];
  },

  onMessage: {
    Gossip: (state, { values }, { from }) => [
      learn(state, values),
      sync(),
      send(from, { type: "Ack", values }),
    ],
    Ack: (state, { values }, { from }) => [confirm(state, from, values)],
  },

  onTimer: {
    tick(state, context) {
      // @stage 5
      return [{ ...state, ticks: state.ticks + 1 }, nextTick, ...gossip(state, partners(state, context))];
      // @else
      // return [state, nextTick, ...gossip(state, context.neighbors)];
      // @end
    },
  },

  durable: (state) => state.values,
  onRestart: (values: number[], context) => [startWith(values, context), nextTick],
});
