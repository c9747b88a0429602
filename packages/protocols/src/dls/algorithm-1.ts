/**
 * Algorithm 1 of Dwork, Lynch & Stockmeyer, "Consensus in the presence of partial synchrony", JACM 35(2), 1988, §3.2.1:
 * consensus among N >= 2t + 1 nodes of which t may halt or omit messages. Any message may be lost before GST, and none
 * after it (theorem 3.1). Each phase has an owner, which tries to make enough nodes lock a value that no later phase
 * can decide another one.
 * Left out: values other than 0 and 1, and the clocks from which the paper builds its rounds. A run ends after some
 * phases.
 */
import type { RoundAlgorithm } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { noLiars, resilience } from "../shared/assumptions.ts";
import type { Value } from "./consensus.ts";
import { acceptable, type Lock, locked, proposable, released } from "./locks.ts";
import { dlsRoundsOptions } from "./option-rules.ts";
import {
  type Attached,
  type Exchange,
  initialState,
  inPhases,
  onKernel,
  type Options,
  type Quorums,
  type State,
} from "./phases.ts";

/** The content of a message besides PROPER. The round determines which field is present. */
export type Content = {
  readonly list?: readonly Value[]; //     the proper values that the sender could accept, for the owner
  readonly lock?: Lock; //                 the owner's proposal
  readonly ack?: true; //                  the sender has locked the proposal
  readonly locks?: readonly Lock[]; //     all locks of the sender
};

export const quorums = ({ inputs, t }: Options): Quorums => ({
  toPropose: inputs.length - t,
  toDecide: t + 1,
  toTrust: 1,
});

const exchanges = ({ toPropose, toDecide }: Quorums): readonly Exchange<State, Content>[] => [
  // Trying, first round: all nodes tell the owner which values they could accept.
  {
    send: ({ proper, locks }, { owner }) => ({ to: [owner], content: { list: acceptable(proper, locks) } }),
    receive(state, received, { phase, owner, self }) {
      const supporters = (value: Value) =>
        received.filter(({ content }) => content.list?.includes(value)).length;
      const value = proposable(phase, supporters, toPropose);
      return { ...state, proposed: self === owner && value !== null ? { value, phase } : null };
    },
  },
  // Second round: the owner asks all nodes to lock a value.
  {
    send: ({ proposed }, { cluster }) => proposed && { to: cluster, content: { lock: proposed } },
    receive(state, received, { owner }) {
      const lock = received.find(({ from }) => from === owner)?.content.lock;
      return lock ? { ...state, locks: locked(state.locks, lock) } : state;
    },
  },
  // Third round: the nodes that have locked it acknowledge, and with enough acknowledgments the owner decides.
  {
    send: ({ locks }, { phase, owner }) =>
      locks.some((lock) => lock.phase === phase) ? { to: [owner], content: { ack: true } } : null,
    receive(state, received) {
      const acks = received.filter(({ content }) => content.ack).length;
      return state.proposed && acks >= toDecide ? { ...state, decision: state.proposed.value } : state;
    },
  },
  // Lock-release: the nodes exchange their locks, and release the older one of two that conflict.
  {
    send: ({ locks }, { cluster }) => ({ to: cluster, content: { locks } }),
    receive: (state, received) => ({
      ...state,
      locks: released(
        state.locks,
        received.flatMap(({ content: { locks = [] } }) => locks),
      ),
    }),
  },
];

/** The algorithm alone, without a clock: for `inRounds` or `playRounds`. */
export const algorithm1Rounds = (options: Options): RoundAlgorithm<State, Attached<Content>> => {
  checkedOptions("algorithm1Rounds", options, dlsRoundsOptions);
  const counts = { ...quorums(options), ...options.quorums };
  return inPhases("Algorithm 1", options, counts, initialState, exchanges(counts));
};

/**
 * Algorithm 1: consensus among at least 2t + 1 nodes, of which t may crash or omit messages.
 *
 * @example
 * simulate(algorithm1({ inputs: [0, 1, 1], t: 1, roundMs: 50 }), {
 *   nodes: 3,
 *   model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }) }),
 * });
 */
export const algorithm1 = onKernel("algorithm1", algorithm1Rounds, 4, (t) => ({
  ...noLiars,
  ...resilience(t, 2),
}));
