import { checkedOptions } from "../values/options.ts";
import { defineProtocol } from "./define-protocol.ts";
import { effects } from "./effects.ts";
import type { Context, NodeId, Protocol } from "./protocol.ts";
import type { Properties } from "./property-types.ts";
import type { StateView, ViewContext } from "../views/state-view.ts";

/** What a node received in one round: at most one message from each sender. */
export type Inbox<Content> = readonly { readonly from: NodeId; readonly content: Content }[];

/**
 * An algorithm in lock-step rounds, as synchronous algorithms are written: in each round every node sends, then all
 * receive, then all compute (Lynch, "Distributed Algorithms", 1996, ch. 2). Rounds count from 1.
 */
export type RoundAlgorithm<Inner, Content> = {
  readonly name: string;
  init(context: Context): Inner;
  /** The messages of this node in this round, to all peers or to some. */
  send(
    state: Inner,
    round: number,
    context: Context,
  ): readonly { readonly to: NodeId; readonly content: Content }[];
  /** The node's next state, given the messages of the round. */
  receive(state: Inner, inbox: Inbox<Content>, round: number, context: Context): Inner;
  /** The number of rounds. */
  readonly rounds: number;
  /** Describes how a node's state looks, like the `view` of a protocol. */
  view?(state: RoundState<Inner, Content>, context: ViewContext): StateView;
  /** Words the label of a message, like the `label` of a protocol. */
  label?(message: RoundMessage<Content>): string | undefined;
} & Properties<RoundState<Inner, Content>>;

/** The parts that a round algorithm may have. */
export const algorithmParts = [
  "name",
  "init",
  "send",
  "receive",
  "rounds",
  "view",
  "label",
  "always",
  "sometimes",
  "eventually",
  "onStep",
  "monitors",
  "assumes",
  "explain",
];

/** The state of a node in a protocol that `inRounds` has made. `inner` is the algorithm's own state. */
export type RoundState<Inner, Content> = {
  readonly inner: Inner;
  /** The current round: 0 before the first one, `rounds + 1` after the last. */
  readonly round: number;
  /** Messages for the current round and later ones, by round. */
  readonly inboxes: Readonly<Record<string, Inbox<Content>>>;
  /** How many messages arrived after their round had ended: the rounds are too short for the model. */
  readonly slipped: number;
};

/** A message of a protocol that `inRounds` has made. */
export type RoundMessage<Content> = {
  readonly type: "Round";
  readonly round: number;
  readonly content: Content;
};

/**
 * Builds lock-step rounds from clocks. A round lasts `roundMs` on each node's own clock. If that is at least
 * `safeRoundMs`, every message arrives in its round. If it is less, some may arrive late; they are ignored and counted.
 * `lateMs` delays the first round of nodes whose clocks are behind. With `byClock`, rounds begin at fixed times of the
 * clock, so the model must have clocks: a delayed node then runs through the rounds that it missed and is in step
 * again.
 *
 * @example
 * // In one round, every node learns the largest input.
 * const largest = inRounds<number, number>(
 *   {
 *     name: "largest",
 *     rounds: 1,
 *     init: ({ self, cluster }) => [4, 9, 2][cluster.indexOf(self)]!,
 *     send: (value, _round, { peers }) => peers.map((to) => ({ to, content: value })),
 *     receive: (value, inbox) => Math.max(value, ...inbox.map(({ content }) => content)),
 *   },
 *   { roundMs: 50 },
 * );
 * simulate(largest, { nodes: 3, model: systemModel({ timing: synchronous({ deltaMs: 20 }) }) });
 */
export function inRounds<Inner, Content>(
  algorithm: RoundAlgorithm<Inner, Content>,
  options: {
    readonly roundMs: number;
    readonly lateMs?: Readonly<Record<NodeId, number>>;
    readonly byClock?: boolean;
  },
): Protocol<RoundState<Inner, Content>, RoundMessage<Content>, "round"> {
  const {
    roundMs,
    lateMs = {},
    byClock = false,
  } = checkedOptions("inRounds", options, { roundMs: "number", lateMs: "object", byClock: "flag" }, [
    "roundMs",
  ]);
  const {
    name,
    init,
    send: sends,
    receive,
    rounds,
    ...properties
  } = checkedOptions("The algorithm of inRounds", algorithm, algorithmParts);
  const { send, setTimer } = effects<RoundMessage<Content>, "round">();
  type State = RoundState<Inner, Content>;

  const begin = (state: State, context: Context) => {
    const messages = sends(state.inner, state.round, context).map(({ to, content }) =>
      send(to, { type: "Round", round: state.round, content }),
    );
    const afterMs = byClock ? Math.max(0, state.round * roundMs - context.clock) : roundMs;
    return [state, ...messages, setTimer("round", { afterMs })] as const;
  };

  return defineProtocol<State, RoundMessage<Content>, "round">({
    ...properties,
    name,
    init(context) {
      const state: State = { inner: init(context), round: 1, inboxes: {}, slipped: 0 };
      const late = lateMs[context.self] ?? 0;
      return late > 0
        ? [{ ...state, round: 0 }, setTimer("round", { afterMs: late })]
        : begin(state, context);
    },
    onMessage: {
      Round(state, { round, content }, { from }) {
        if (round < state.round) return [{ ...state, slipped: state.slipped + 1 }];
        const inbox = [...(state.inboxes[round] ?? []), { from, content }];
        return [{ ...state, inboxes: { ...state.inboxes, [round]: inbox } }];
      },
    },
    onTimer: {
      round(state, context) {
        if (state.round === 0) return begin({ ...state, round: 1 }, context);
        const { [state.round]: inbox = [], ...inboxes } = state.inboxes;
        const inOrder = [...inbox].sort(
          (a, b) => context.cluster.indexOf(a.from) - context.cluster.indexOf(b.from),
        );
        const next = {
          ...state,
          inner: receive(state.inner, inOrder, state.round, context),
          round: state.round + 1,
          inboxes,
        };
        return next.round > rounds ? [next] : begin(next, context);
      },
    },
  });
}
