/**
 * A simple workload for logical clocks: from time to time, each node does something internal or sends a message to
 * another node, and the clock gives every event a time. The clocks are in `lamport.ts`, `vector.ts` and `hybrid.ts`.
 */
import { type Context, defineProtocol, effects, type NodeId } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { crashesOnly } from "../shared/assumptions.ts";

/** A message carries the time of the event that sent it. */
export type Message<Time> = { readonly type: "Message"; readonly time: Time };

export type State<Time> = {
  readonly time: Time; //                       the time of this node's latest event
  readonly left: number; //                     how many times the node will still act
};

/**
 * The rules of a logical clock. Every event has its own time, including a node's start and each receipt of a message.
 */
export type Clock<Time> = {
  readonly name: string;
  /** The time of a node's first event. */
  first(context: Context): Time;
  /** The time of a node's next event, if it does not receive a message. */
  next(time: Time, context: Context): Time;
  /** The time of an event that receives a message. */
  receipt(time: Time, received: Time, context: Context): Time;
};

/** How often each node acts, the mean time between its actions, and the share of actions that are internal. */
export type Options = {
  readonly acts: number;
  readonly everyMs: number;
  readonly internalShare: number;
};

export const stampedEvents = <Time>(clock: Clock<Time>, options: Partial<Options> = {}) => {
  checkedOptions("stampedEvents", clock, {
    name: "text",
    first: "function",
    next: "function",
    receipt: "function",
  });
  const {
    acts = 5,
    everyMs = 40,
    internalShare = 0.3,
  } = checkedOptions("stampedEvents", options, {
    acts: "number",
    everyMs: "number",
    internalShare: "number",
  });
  const { send, setTimer, choose } = effects<Message<Time>, "act">();
  const act = setTimer("act", { exponentialMs: everyMs });

  return defineProtocol<State<Time>, Message<Time>, "act">({
    name: clock.name,
    assumes: crashesOnly,

    init: (context) => [{ time: clock.first(context), left: acts }, ...(acts > 0 ? [act] : [])],

    onTimer: {
      act: (state, { peers }) => [
        { ...state, left: state.left - 1 },
        choose(
          "deed",
          [null, ...peers],
          [internalShare * peers.length, ...peers.map(() => 1 - internalShare)],
        ),
        ...(state.left > 1 ? [act] : []),
      ],
    },

    onChoice: {
      deed(before, to: NodeId | null, context) {
        const state = { ...before, time: clock.next(before.time, context) };
        return to === null ? [state] : [state, send(to, { type: "Message", time: state.time })];
      },
    },

    onMessage: {
      Message: (state, { time }, context) => [{ ...state, time: clock.receipt(state.time, time, context) }],
    },
  });
};

/** Whether an event gets a time. Crashes and pauses do not, because the node does nothing. */
export const hasTime = ({ kind }: { readonly kind: string }): boolean => kind !== "crash" && kind !== "pause";

/** The time in a received message; null for other events. */
export const received = <Time>({ kind, cause }: { kind: string; cause: unknown }): Time | null =>
  kind === "message" ? (cause as Message<Time>).time : null;
