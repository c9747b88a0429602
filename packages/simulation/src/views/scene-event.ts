/** The events of a run as the narrator and the goal of a scene see them. */
import type { NodeId, Tagged } from "../protocol/protocol.ts";
import type { Execution } from "../trace/execution.ts";
import type { HistoryEvent } from "../trace/history.ts";
import { type CaptionEvent, described, type Fields, timeOrder } from "./caption-event.ts";
import { callsIn, type SceneCall } from "./scene-calls.ts";
import { faultsIn, type SceneFault } from "./scene-faults.ts";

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

export type Seen = {
  readonly execution: Execution;
  readonly history: readonly HistoryEvent[];
  readonly wrongAnswer: number | undefined;
};

/** The events with their indexes, in the order of time. */
export function* sceneEvents({
  execution,
  history,
  wrongAnswer,
}: Seen): Generator<[number, SceneEvent<Fields>]> {
  const { events, nodes, clients } = execution;
  const order = timeOrder(execution);
  const calls = callsIn(execution, history);
  const faults = faultsIn(execution);
  const all: SceneEvent<Fields>[] = [];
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
    const seen: SceneEvent<Fields> = {
      ...plain,
      states,
      down,
      isLast,
      isWrongAnswer: event === wrongAnswer,
      received: isCall ? null : plain.message,
      call: calls.get(event) ?? null,
      get history() {
        return history.filter((operation) => operation.at <= at);
      },
      get faults() {
        return faults.filter(({ since }) => since <= event).map(({ fault }) => fault);
      },
      get past() {
        return all.slice(0, rank + 1);
      },
    };
    // An event that listed its own past could not be printed or turned into JSON.
    all.push(Object.defineProperty(seen, "past", { enumerable: false }));
    yield [event, seen];
  }
}

/** The last event, with the faults that came after it. A cut, for example, is not an event. */
export const asEnd = (execution: Execution, last: SceneEvent<Fields>): SceneEvent<Fields> => ({
  ...last,
  past: last.past,
  faults: faultsIn(execution).map(({ fault }) => fault),
});
