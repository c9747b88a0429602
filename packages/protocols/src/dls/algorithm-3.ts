/**
 * Algorithm 3 of Dwork, Lynch & Stockmeyer, "Consensus in the presence of partial synchrony", JACM 35(2), 1988, §3.2.3:
 * Algorithm 2 without signatures, among N >= 3t + 1 nodes of which t may behave arbitrarily (theorem 3.3). Signed
 * messages become BROADCASTs, so each node collects the proofs itself and no node has to send one. A phase takes three
 * superrounds, and locks are released in the third.
 * Left out: the same as in Algorithm 2.
 */
import type { NodeId, RoundAlgorithm } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { resilience } from "../shared/assumptions.ts";
import { type Echoes, inTwoRounds, type Spoken, type Statement } from "./broadcast.ts";
import type { Value } from "./consensus.ts";
import { acceptable, type Lock, locked, proposable, released } from "./locks.ts";
import { quorums } from "./algorithm-2.ts";
import { dlsRoundsOptions } from "./option-rules.ts";
import {
  type Attached,
  type Exchange,
  initialState,
  inPhases,
  onKernel,
  type Options,
  ownerOf,
  type Quorums,
  type State as Locking,
} from "./phases.ts";

/** The BROADCAST messages: the values that the sender could accept, or the value that the owner asks all nodes to lock. */
export type Message = { readonly list: readonly Value[] } | { readonly lock: Value };
export type Ack = { readonly ack: true };
export type Content = Spoken<Message, Ack>;
export type State = Locking & { readonly echoes: Echoes<Message> };

type Accepted = readonly Statement<Message>[];

/**
 * The number of nodes that could accept the value in this phase, according to the accepted lists. A faulty node may get
 * two lists accepted, but counts once.
 */
export const supporters = ({ value, phase }: Lock, accepted: Accepted): number =>
  new Set(
    accepted.flatMap(({ from, superround, message }) =>
      superround === 3 * phase - 2 && "list" in message && message.list.includes(value) ? [from] : [],
    ),
  ).size;

/** A lock is valid if the owner's BROADCAST of it was accepted, and so were lists with its value from enough nodes. */
export const validLocks = (accepted: Accepted, cluster: readonly NodeId[], enough: number): readonly Lock[] =>
  accepted.flatMap(({ from, superround, message }) => {
    const phase = (superround + 1) / 3;
    if (!("lock" in message) || !Number.isInteger(phase) || from !== ownerOf(phase, cluster)) return [];
    const lock = { value: message.lock, phase };
    return supporters(lock, accepted) >= enough ? [lock] : [];
  });

const exchanges = (
  t: number,
  { toPropose, toDecide }: Quorums,
  locksIn: typeof validLocks,
): readonly Exchange<State, Content>[] => [
  // Trying, first superround: all nodes BROADCAST the values they could accept.
  ...inTwoRounds<State, Message, Ack>(t, {
    broadcast: ({ proper, locks }) => ({ list: acceptable(proper, locks) }),
    accept(state, accepted, _acks, { phase, owner, self }) {
      const value = proposable(phase, (value) => supporters({ value, phase }, accepted), toPropose);
      return { ...state, proposed: self === owner && value !== null ? { value, phase } : null };
    },
  }),
  // Second superround: the owner asks all nodes to lock a value.
  ...inTwoRounds<State, Message, Ack>(t, {
    broadcast: ({ proposed }) => proposed && { lock: proposed.value },
    accept(state, accepted, _acks, { phase, cluster }) {
      const lock = locksIn(accepted, cluster, toPropose).find((one) => one.phase === phase);
      return lock ? { ...state, locks: locked(state.locks, lock) } : state;
    },
  }),
  // Third superround: nodes acknowledge their lock, the owner may decide, and the older one of two conflicting locks is
  // released.
  ...inTwoRounds<State, Message, Ack>(t, {
    broadcast: () => null,
    aside: ({ locks }, { phase }) => (locks.some((lock) => lock.phase === phase) ? { ack: true } : null),
    accept(state, accepted, acks, { cluster }) {
      const locks = released(state.locks, locksIn(accepted, cluster, toPropose));
      return state.proposed && acks.length >= toDecide
        ? { ...state, locks, decision: state.proposed.value }
        : { ...state, locks };
    },
  }),
];

/** The algorithm alone. To see why locks need support, replace the rule `locksIn`. */
export const algorithm3Rounds = (
  options: Options,
  locksIn: typeof validLocks = validLocks,
): RoundAlgorithm<State, Attached<Content>> => {
  checkedOptions("algorithm3Rounds", options, dlsRoundsOptions);
  const counts = { ...quorums(options), ...options.quorums };
  const begin = (initial: Value): State => ({ ...initialState(initial), echoes: {} });
  return inPhases("Algorithm 3", options, counts, begin, exchanges(options.t, counts, locksIn));
};

export const algorithm3 = onKernel("algorithm3", algorithm3Rounds, 6, (t) => resilience(t, 3));
