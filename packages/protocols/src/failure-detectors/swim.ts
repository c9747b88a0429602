/**
 * SWIM's failure detector. In each protocol period, a node pings one random member. If no acknowledgement arrives
 * within a timeout, it asks k helpers to ping that member. If there is still none at the end of the period, it declares
 * the member failed. The load per node does not depend on the size of the group.
 * Paper: Das, Gupta & Motivala, "SWIM: scalable weakly-consistent infection-style process group membership protocol",
 * DSN 2002, §3.1.
 * Left out: members that join or leave; spreading declarations with pings (§3.2, §4.1); suspicion before
 * declaration (§4.2); and pinging the members in turn, which bounds the detection time (§4.3).
 * Departures: a member that is declared failed stays in the list, and an acknowledgement revokes the declaration. So a
 * member that returns after a crash need not join again.
 */
import { type Context, defineProtocol, effects, type NodeId } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { crashesOnly, noLoss } from "../shared/assumptions.ts";
import { roundTripWithin } from "../shared/timing-assumptions.ts";

export type Message =
  /** `by` is the node that started the probe. A helper may send the ping on its behalf. */
  | { readonly type: "Ping"; readonly by: NodeId; readonly period: number }
  | { readonly type: "PingRequest"; readonly target: NodeId; readonly period: number }
  | {
      readonly type: "Acknowledgement";
      readonly of: NodeId;
      readonly to: NodeId;
      readonly period: number;
    };

export type State = {
  readonly period: number; //                   the current period, starting at 1
  readonly target: NodeId | null; //            the member it pings in this period
  readonly isAnswered: boolean; //              whether an acknowledgement has arrived
  readonly helpers: readonly NodeId[]; //       the members it has asked to ping the target
  readonly suspected: readonly NodeId[]; //     the members it has declared failed, sorted
};

export type Timer = "period" | "timeout";

/** A period must be long enough for a ping, the timeout, and a ping through a helper. `helpers` is the paper's k. */
export type Options = { readonly periodMs: number; readonly timeoutMs: number; readonly helpers: number };

const { send, setTimer, choose } = effects<Message, Timer>();

/** At the end of a period, a target that has not answered is declared failed. */
const judge = (state: State): readonly NodeId[] => {
  const { target, isAnswered, suspected } = state;
  if (target === null || isAnswered || suspected.includes(target)) return suspected;
  return [...suspected, target].sort();
};

/**
 * The detector of SWIM: a node pings one peer in each period, and asks helpers to try if it gets no answer.
 *
 * @example
 * simulate(swim({ helpers: 1 }), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: crashStop({ f: 1 }) }),
 *   faults: [crash("C", { atMs: 250 })],
 *   until: { timeMs: 700 },
 * });
 */
export const swim = (options: Partial<Options> = {}) => {
  const {
    periodMs = 200,
    timeoutMs = 50,
    helpers = 3,
  } = checkedOptions("swim", options, { periodMs: "number", timeoutMs: "number", helpers: "number" });
  /** Chooses one more helper, other than the target and those already asked. */
  const askForHelp = (state: State, { peers }: Context) => {
    const able = peers.filter((peer) => peer !== state.target && !state.helpers.includes(peer));
    return state.helpers.length < helpers && able.length > 0 ? [choose("helper", able)] : [];
  };

  return defineProtocol<State, Message, Timer>({
    name: "SWIM",
    view: ({ suspected }) => ({
      role: suspected.length > 0 ? `declares ${suspected.join(", ")} failed` : null,
    }),
    label: ({ type }) => (type === "Acknowledgement" ? "Ack" : type),
    assumes: { ...crashesOnly, ...noLoss, ...roundTripWithin(periodMs) },

    init: () => [
      { period: 0, target: null, isAnswered: false, helpers: [], suspected: [] },
      setTimer("period", { afterMs: 1 }),
    ],

    onTimer: {
      period(state, { peers }) {
        return [
          { period: state.period + 1, target: null, isAnswered: false, helpers: [], suspected: judge(state) },
          setTimer("period", { afterMs: periodMs }),
          setTimer("timeout", { afterMs: timeoutMs }),
          ...(peers.length > 0 ? [choose("target", peers)] : []),
        ];
      },
      timeout: (state, context) => (state.isAnswered ? [state] : [state, ...askForHelp(state, context)]),
    },

    onChoice: {
      target: (state, target: NodeId, { self }) => [
        { ...state, target },
        send(target, { type: "Ping", by: self, period: state.period }),
      ],
      helper(before, helper: NodeId, context) {
        const state = { ...before, helpers: [...before.helpers, helper] };
        const { target, period } = state;
        return [
          state,
          send(helper, { type: "PingRequest", target: target!, period }),
          ...askForHelp(state, context),
        ];
      },
    },

    onMessage: {
      Ping: (state, { by, period }, { self, from }) => [
        state,
        send(from, { type: "Acknowledgement", of: self, to: by, period }),
      ],
      PingRequest: (state, { target, period }, { from }) => [
        state,
        send(target, { type: "Ping", by: from, period }),
      ],
      Acknowledgement(state, message, { self }) {
        if (message.to !== self) return [state, send(message.to, message)];
        if (message.period !== state.period || message.of !== state.target) return [state]; // too late
        const suspected = state.suspected.filter((node) => node !== message.of);
        return [{ ...state, isAnswered: true, suspected }];
      },
    },

    onStep: {
      "a member is declared failed when its period ends without an answer": (before, event, after) =>
        after.suspected
          .filter((node) => !before.suspected.includes(node))
          .every((node) => node === before.target && !before.isAnswered && event.cause === "period"),
      "a declaration is taken back only by an acknowledgement": (before, { kind }, after) =>
        kind === "message" ||
        kind === "restart" ||
        before.suspected.every((node) => after.suspected.includes(node)),
    },

    sometimes: {
      "helpers are asked": (nodes) => nodes.some(({ state }) => state.helpers.length > 0),
      "a member is declared failed": (nodes) => nodes.some(({ state }) => state.suspected.length > 0),
    },
  });
};
