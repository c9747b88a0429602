/**
 * Mutual exclusion by permission. A node asks all others, and enters when all have replied. A node that is inside, or
 * has an earlier request, defers its reply until it leaves. So a deferred reply is both acknowledgement and release,
 * and each entry costs 2 (n - 1) messages.
 * Paper: Ricart & Agrawala, "An optimal algorithm for mutual exclusion in computer networks", CACM 24(1), 1981.
 * Channels need not be FIFO, but must not lose messages.
 * By default, a node that fails blocks all others. With `answersWithinMs` they find it by a timeout (§7.4).
 * Left out: nodes that join, leave, or come back after a crash.
 */
import { type Context, defineProtocol, effects, type NodeId } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { crashesOnly, noCrashes, noLoss } from "../shared/assumptions.ts";
import { roundTripWithin } from "../shared/timing-assumptions.ts";
import { ricartAgrawalaOptions } from "./option-rules.ts";
import { type Asked, type Contender, isEarlier, type Options, properties } from "./properties.ts";

export type Message =
  | { readonly type: "Request"; readonly time: number }
  | { readonly type: "Reply"; readonly to: number }
  | { readonly type: "Here"; readonly to: number }; //  with `answersWithinMs`: the reply is deferred, and the node is up

export type State = Contender & {
  readonly clock: number; //                    the largest time that it has seen
  readonly replied: readonly NodeId[]; //       the nodes that have replied to its request, sorted
  readonly deferred: readonly Asked[]; //       the requests that wait for its reply, earliest first
  readonly present?: readonly NodeId[]; //      with `answersWithinMs`: the nodes that have answered its latest message
  readonly failed?: readonly NodeId[]; //       with `answersWithinMs`: the nodes that have not answered in time, sorted
};

export type Timer = "ask" | "leave" | "missing";

export type Timeouts = {
  /**
   * An answer of a node that is up arrives within this time on every clock. A node that does not answer has failed, and its
   * reply is no longer needed. Default: no such time is known.
   */
  readonly answersWithinMs?: number | null;
};

const { send, broadcast, setTimer } = effects<Message, Timer>();

export const timely = "the assumption: every node that is up answers in time";

/** Whether a node defers its reply to another request. */
export const defers = ({ phase, asked }: State, other: Asked): boolean =>
  phase === "inside" || (phase === "waits" && isEarlier(asked!, other));

/**
 * The algorithm of Ricart and Agrawala: a node enters when all others have answered its request.
 *
 * @example
 * simulate(ricartAgrawala({ turns: 1 }), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 * });
 */
export const ricartAgrawala = (
  options: Partial<Options & Timeouts> = {},
  letsWait: typeof defers = defers,
) => {
  const {
    turns = 2,
    insideMs = 20,
    awayMs = 50,
    answersWithinMs = null,
  } = checkedOptions("ricartAgrawala", options, ricartAgrawalaOptions);
  const away = setTimer("ask", { exponentialMs: awayMs });
  const patience = answersWithinMs === null ? [] : [setTimer("missing", { afterMs: answersWithinMs })];
  const tryToEnter = (state: State, { peers }: Context) =>
    state.replied.length === peers.length
      ? ([{ ...state, phase: "inside" }, setTimer("leave", { afterMs: insideMs })] as const)
      : ([state] as const);

  return defineProtocol<State, Message, Timer>({
    ...properties,
    view: ({ phase, replied }) => ({
      role: { idle: null, waits: "waiting", inside: "holder" }[phase],
      "has replies from": replied,
    }),
    always:
      answersWithinMs === null
        ? properties.always
        : {
            ...properties.always,
            [timely]: (nodes) =>
              nodes.every(({ id, up }) => !up || nodes.every(({ state }) => !state.failed?.includes(id))),
          },
    name: "Ricart-Agrawala mutual exclusion",
    assumes: {
      ...crashesOnly,
      ...noLoss,
      ...(answersWithinMs === null ? noCrashes : roundTripWithin(answersWithinMs)),
    },

    init: () => [
      { phase: "idle", asked: null, left: turns, clock: 0, replied: [], deferred: [] },
      ...(turns > 0 ? [away] : []),
    ],

    onTimer: {
      ask(state, context) {
        const time = state.clock + 1;
        const asked = { time, node: context.self };
        const watch = answersWithinMs === null ? {} : { present: [], failed: state.failed ?? [] };
        const waiting: State = { ...state, phase: "waits", asked, clock: time, replied: [], ...watch };
        const [next, ...effects] = tryToEnter(waiting, context);
        return [next, ...broadcast(context.peers, { type: "Request", time }), ...patience, ...effects];
      },
      /** Counts the nodes that have not answered as replies, and asks again those that have deferred theirs. */
      missing(state, context) {
        if (state.phase !== "waits") return [state];
        const open = context.peers.filter((peer) => !state.replied.includes(peer));
        const awaited = open.filter((peer) => state.present!.includes(peer));
        const silent = open.filter((peer) => !awaited.includes(peer));
        const failed = [...new Set([...state.failed!, ...silent])].sort();
        const replied = [...state.replied, ...silent].sort();
        const [next, ...effects] = tryToEnter({ ...state, replied, failed, present: [] }, context);
        const request = { type: "Request", time: state.asked!.time } as const;
        return [next, ...broadcast(awaited, request), ...patience, ...effects];
      },
      leave(state) {
        const left = state.left - 1;
        return [
          { ...state, phase: "idle", asked: null, left, deferred: [] },
          ...state.deferred.map(({ node, time }) => send(node, { type: "Reply", to: time })),
          ...(left > 0 ? [away] : []),
        ];
      },
    },

    onMessage: {
      Request(before, { time }, { from }) {
        const state = { ...before, clock: Math.max(before.clock, time) };
        const other = { time, node: from };
        if (!letsWait(state, other)) return [state, send(from, { type: "Reply", to: time })];
        const deferred = [...state.deferred, other].sort((a, b) => (isEarlier(a, b) ? -1 : 1));
        if (answersWithinMs === null) return [{ ...state, deferred }];
        const isKnown = state.deferred.some((known) => known.node === from && known.time === time);
        return [isKnown ? state : { ...state, deferred }, send(from, { type: "Here", to: time })];
      },
      Here: (state, { to }, { from }) =>
        state.phase === "waits" && state.asked?.time === to
          ? [{ ...state, present: [...new Set([...state.present!, from])].sort() }]
          : [state],
      Reply(state, { to }, context) {
        if (state.phase !== "waits" || state.asked?.time !== to) return [state];
        const replied = [...new Set([...state.replied, context.from])].sort();
        return tryToEnter({ ...state, replied }, context);
      },
    },
  });
};
