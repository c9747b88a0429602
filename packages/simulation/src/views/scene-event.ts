/** The events of a run as the narrator and the goal of a scene see them. */
import type { NodeId, Tagged } from "../protocol/protocol.ts";
import type { Execution } from "../trace/execution.ts";
import type { HistoryEvent } from "../trace/history.ts";
import { type CaptionEvent, described, type Fields, timeOrder } from "./caption-event.ts";
import { callsIn, type SceneCall } from "./scene-calls.ts";
import { faultsIn, type Pause, type SceneFault } from "./scene-faults.ts";

/** An event as the narrator and the goal of a scene see it. */
export type SceneEvent<State, Message = Tagged, Operation = Fields> = CaptionEvent<State> & {
  /** The nodes that are crashed. */
  readonly down: readonly NodeId[];
  /** The operations of the clients up to this time. */
  readonly history: readonly HistoryEvent[];
  /** Whether a client receives the answer that the scene's `check` rejects. */
  readonly isWrongAnswer: boolean;
  /** Like `message`, but with the protocol's types. Null for the request of a client and its reply: see `call`. */
  readonly received: Message | null;
  /** The client's request that reaches its server or ends in this event. */
  readonly call: SceneCall<Operation> | null;
  /** The faults that have struck so far, whether the author or the reader added them. */
  readonly faults: readonly SceneFault[];
  /** All events up to and including this one. */
  readonly past: readonly SceneEvent<State, Message, Operation>[];
};

/** The events of a run with their indexes, in the order of time. */
export type SceneEvents = readonly (readonly [index: number, event: SceneEvent<Fields>])[];

/** Where an event is in its run. The lists are cut from this on demand, because most captions read none of them. */
type Place = {
  readonly all: SceneEvents;
  readonly rank: number;
  readonly at: number;
  readonly history: readonly HistoryEvent[];
  readonly faults: ReturnType<typeof faultsIn>;
};

const place = Symbol("place");
type Placed = { readonly [place]: Place };

/** All events share these getters: with its own, each event took several times as long to make. */
const lists = {
  history: {
    enumerable: true,
    get(this: Placed) {
      const { history, at } = this[place];
      return history.filter((operation) => operation.at <= at);
    },
  },
  faults: {
    enumerable: true,
    get(this: Placed) {
      const { faults, all, rank } = this[place];
      return faults.filter(({ since }) => since <= all[rank]![0]).map(({ fault }) => fault);
    },
  },
  // An event that listed its own past could not be printed or turned into JSON.
  past: {
    get(this: Placed) {
      const { all, rank } = this[place];
      return all.slice(0, rank + 1).map(([, event]) => event);
    },
  },
};

export function sceneEvents(
  execution: Execution,
  history: readonly HistoryEvent[],
  wrongAnswer: number | undefined,
  pauses: readonly Pause[] = [],
): SceneEvents {
  const { events, nodes, clients } = execution;
  const order = timeOrder(execution);
  const calls = callsIn(execution, history);
  const faults = faultsIn(execution, pauses);
  const all: [number, SceneEvent<Fields>][] = [];
  let states: Readonly<Record<NodeId, Fields>> = {};
  let down: readonly NodeId[] = [];
  for (const [rank, event] of order.entries()) {
    const { kind, node, at, after } = events[event]!;
    const name = nodes[node]!;
    const state = execution.states[after] as Fields;
    if (node < nodes.length - clients && states[name] !== state) states = { ...states, [name]: state };
    if (kind === "crash") down = [...down, name];
    if (kind === "restart") down = down.filter((other) => other !== name);
    const plain = described<Fields>(execution, event);
    const isLast = rank === order.length - 1;
    const isOfClient = [plain.node, plain.from].some((one) => nodes.includes(one!, nodes.length - clients));
    const isCall = isOfClient && ["Request", "Reply"].includes(plain.message?.type ?? "");
    const seen = Object.assign(plain, {
      states,
      down,
      isLast,
      isWrongAnswer: event === wrongAnswer,
      received: isCall ? null : plain.message,
      call: calls.get(event) ?? null,
    });
    Object.defineProperty(seen, place, { value: { all, rank, at, history, faults } satisfies Place });
    all.push([event, Object.defineProperties(seen, lists) as typeof seen & SceneEvent<Fields>]);
  }
  return all;
}

/** The last event, with the faults that came after it. A cut, for example, is not an event. */
export const asEnd = (last: SceneEvent<Fields>): SceneEvent<Fields> => ({
  ...last,
  past: last.past,
  faults: (last as SceneEvent<Fields> & Placed)[place].faults.map(({ fault }) => fault),
});
