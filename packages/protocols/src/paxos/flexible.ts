/**
 * Quorums of two sizes. It is sufficient that every quorum to prepare intersects every quorum to accept (Howard, Malkhi
 * & Spiegelman, "Flexible Paxos: quorum intersection revisited", OPODIS 2016).
 */
import type { NodeId, Step } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import {
  standardRules,
  type Message,
  type Rules,
  singleDecree,
  type State,
  type Timer,
} from "./single-decree.ts";

export type Sizes = { readonly toPrepare: number; readonly toAccept: number };

/**
 * Quorums of different sizes for the two phases, for the rule `isQuorum`.
 *
 * @example
 * const isQuorum = flexible({ toPrepare: 3, toAccept: 1 });
 * simulate(singleDecree({ values: { A: "x" } }, { ...standardRules, isQuorum }), {
 *   nodes: 3,
 *   model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }) }),
 * });
 */
export const flexible = (sizes: Sizes) => {
  const { toPrepare, toAccept } = checkedOptions("flexible", sizes, {
    toPrepare: "number",
    toAccept: "number",
  });
  return {
    toPrepare: ({ length }: readonly NodeId[]) => length >= toPrepare,
    toAccept: ({ length }: readonly NodeId[]) => length >= toAccept,
  };
};

/**
 * A version of Paxos with fewer states, for explorations without crashes: the disk takes no time, proposers do not
 * announce the chosen value, and they ignore answers that they no longer need. None of this affects which values can be
 * chosen.
 *
 * @example
 * explore(explorable(), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous() }),
 *   limits: { states: 500 }, // a complete search needs more
 * });
 */
export function explorable(changed: Partial<Rules> = {}): Omit<ReturnType<typeof singleDecree>, "monitors"> {
  const { monitors: _, ...protocol } = singleDecree(
    {},
    { ...standardRules, ...changed, waitsForDisk: false },
  );
  const { onMessage, onTimer } = protocol;
  const quietly = ([state, ...effects]: Step<State, Message, Timer>): Step<State, Message, Timer> => [
    state,
    ...effects.filter((effect) => effect.type !== "send" || effect.message.type !== "Chosen"),
  ];
  return {
    ...protocol,
    onMessage: {
      ...onMessage,
      Promise: (state, promise, context) =>
        state.proposed === null ? quietly(onMessage.Promise(state, promise, context)) : [state],
      Accepted: (state, accepted, context) =>
        state.chosen === null ? quietly(onMessage.Accepted(state, accepted, context)) : [state],
    },
    onTimer: { propose: (state, context) => quietly(onTimer.propose(state, context)) },
  };
}

const byName = (a: { readonly from: NodeId }, b: { readonly from: NodeId }) => (a.from < b.from ? -1 : 1);

/**
 * The symmetry of acceptors that never propose: exchanging them makes no difference.
 *
 * @example
 * explore(explorable(), {
 *   nodes: 4,
 *   model: systemModel({ timing: asynchronous() }),
 *   symmetry: symmetryOf(["C", "D"]),
 *   limits: { states: 500 }, // a complete search needs more
 * });
 */
export const symmetryOf = (acceptors: readonly NodeId[]) => ({
  nodes: acceptors,
  state: (state: State, rename: (node: NodeId) => NodeId): State => ({
    ...state,
    promises: state.promises.map((promise) => ({ ...promise, from: rename(promise.from) })).sort(byName),
    acceptedBy: state.acceptedBy.map(rename).sort(),
  }),
  message: (message: Message) => message,
});
