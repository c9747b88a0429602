/**
 * Lamport's mutual exclusion. Every node keeps the requests of all nodes. It enters when its own request is the
 * earliest and it has received a later message from every other node, so that no earlier request can arrive any more.
 * Each entry costs 3 (n - 1) messages: requests, acknowledgements, releases.
 * Paper: Lamport, "Time, clocks, and the ordering of events in a distributed system", CACM 21(7), 1978, the five rules
 * after the clock condition. Channels must be FIFO, and must not lose messages. A message may arrive twice if both copies come
 * before the next message: a release removes all copies of the request.
 */
import { type Context, defineProtocol, effects, type NodeId } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { crashesOnly, fifo, noCrashes, noLoss } from "../shared/assumptions.ts";
import { type Asked, type Contender, isEarlier, type Options, properties } from "./properties.ts";

export type Message =
  | { readonly type: "Request"; readonly time: number }
  | { readonly type: "Acknowledgement"; readonly time: number }
  | { readonly type: "Release"; readonly time: number };

export type State = Contender & {
  readonly clock: number; //                    the node's Lamport clock
  readonly requests: readonly Asked[]; //       the requests of all nodes, earliest first
  readonly heard: Readonly<Record<NodeId, number>>; // the time of each node's latest message
};

export type Timer = "ask" | "leave";

const { send, broadcast, setTimer } = effects<Message, Timer>();

/** Rule 5: the node's request is the earliest, and every other node has sent a later message. */
export const mayEnter = ({ phase, asked, requests, heard }: State, { self, peers }: Context): boolean =>
  phase === "waits" &&
  requests[0]?.node === self &&
  peers.every((peer) => isEarlier(asked!, { time: heard[peer] ?? 0, node: peer }));

export const lamportExclusion = (options: Partial<Options> = {}, enters: typeof mayEnter = mayEnter) => {
  const {
    turns = 2,
    insideMs = 20,
    awayMs = 50,
  } = checkedOptions("lamportExclusion", options, { turns: "number", insideMs: "number", awayMs: "number" });
  const away = setTimer("ask", { exponentialMs: awayMs });
  const tryToEnter = (state: State, context: Context) =>
    enters(state, context)
      ? ([{ ...state, phase: "inside" }, setTimer("leave", { afterMs: insideMs })] as const)
      : ([state] as const);

  /** Records the sender's clock, and advances the node's own. */
  const hear = (state: State, from: NodeId, time: number): State => ({
    ...state,
    clock: Math.max(state.clock, time) + 1,
    heard: { ...state.heard, [from]: time },
  });

  return defineProtocol<State, Message, Timer>({
    ...properties,
    name: "Lamport's mutual exclusion",
    assumes: { ...crashesOnly, ...noCrashes, ...noLoss, ...fifo },

    init: () => [
      { phase: "idle", asked: null, left: turns, clock: 0, requests: [], heard: {} },
      ...(turns > 0 ? [away] : []),
    ],

    onTimer: {
      // Rule 1.
      ask(state, context) {
        const time = state.clock + 1;
        const asked = { time, node: context.self };
        const requests = [...state.requests, asked].sort((a, b) => (isEarlier(a, b) ? -1 : 1));
        const waiting: State = { ...state, phase: "waits", asked, clock: time, requests };
        const [next, ...effects] = tryToEnter(waiting, context);
        return [next, ...broadcast(context.peers, { type: "Request", time }), ...effects];
      },
      // Rule 3.
      leave(state, { self, peers }) {
        const time = state.clock + 1;
        const left = state.left - 1;
        const requests = state.requests.filter(({ node }) => node !== self);
        return [
          { ...state, phase: "idle", asked: null, left, clock: time, requests },
          ...broadcast(peers, { type: "Release", time }),
          ...(left > 0 ? [away] : []),
        ];
      },
    },

    onMessage: {
      // Rule 2.
      Request(before, { time }, context) {
        const { from } = context;
        const state = hear(before, from, time);
        const requests = [...state.requests, { time, node: from }].sort((a, b) => (isEarlier(a, b) ? -1 : 1));
        const [next, ...effects] = tryToEnter({ ...state, requests }, context);
        return [next, send(from, { type: "Acknowledgement", time: state.clock }), ...effects];
      },
      Acknowledgement: (state, { time }, context) => tryToEnter(hear(state, context.from, time), context),
      // Rule 4.
      Release(before, { time }, context) {
        const state = hear(before, context.from, time);
        const requests = state.requests.filter(({ node }) => node !== context.from);
        return tryToEnter({ ...state, requests }, context);
      },
    },
  });
};
