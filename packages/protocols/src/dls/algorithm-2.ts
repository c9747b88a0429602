/**
 * Algorithm 2 of Dwork, Lynch & Stockmeyer, "Consensus in the presence of partial synchrony", JACM 35(2), 1988, §3.2.2:
 * Algorithm 1 among N >= 3t + 1 nodes of which t may behave arbitrarily, but cannot forge signatures (theorem 3.2).
 * There are two differences: larger quorums, and each lock comes with a proof that its value was acceptable.
 * Left out: the same as in Algorithm 1. With values other than 0 and 1 the paper also has a rule that makes all values
 * proper if 2t + 1 nodes begin with values of which no t + 1 are equal.
 */
import type { NodeId, RoundAlgorithm, Signature } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { resilience, signatures } from "../shared/assumptions.ts";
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
  ownerOf,
  type Quorums,
  type State,
} from "./phases.ts";

/** The values that a node could accept in a phase, signed by the node. */
export type SignedList = Signature<{ readonly phase: number; readonly list: readonly Value[] }>;

/** A lock with the lists that prove its value acceptable, signed by the owner. */
export type SignedLock = Signature<Lock & { readonly proof: readonly SignedList[] }>;

/** A lock with the owner's signature. */
export type ProvenLock = Lock & { readonly signed: SignedLock };

export type Content = {
  readonly list?: SignedList;
  readonly lock?: SignedLock;
  readonly ack?: true;
  readonly locks?: readonly SignedLock[];
};

export const quorums = ({ inputs, t }: Options): Quorums => ({
  toPropose: inputs.length - t,
  toDecide: 2 * t + 1,
  toTrust: t + 1,
});

/** The lists of this phase that contain the value, one per signer. */
export const listsFor = ({ value, phase }: Lock, lists: readonly SignedList[]): readonly SignedList[] =>
  lists.filter(
    ({ by, value: signed }, i) =>
      signed.phase === phase && signed.list.includes(value) && lists.findIndex((one) => one.by === by) === i,
  );

/**
 * A lock is valid if the owner of its phase has signed it, and enough nodes have signed that they could accept its
 * value.
 */
export const isValid = (
  { by, value: lock }: SignedLock,
  cluster: readonly NodeId[],
  enough: number,
): boolean => by === ownerOf(lock.phase, cluster) && listsFor(lock, lock.proof).length >= enough;

const provenLock = (signed: SignedLock): ProvenLock => ({
  value: signed.value.value,
  phase: signed.value.phase,
  signed,
});

const exchanges = (
  { toPropose, toDecide }: Quorums,
  isBelieved: typeof isValid,
): readonly Exchange<State<ProvenLock>, Content>[] => [
  // Trying, first round: all nodes send the owner a signed list of the values they could accept.
  {
    send: ({ proper, locks }, { phase, owner, sign }) => ({
      to: [owner],
      content: { list: sign({ phase, list: acceptable(proper, locks) }) },
    }),
    receive(state, received, { phase, owner, self, sign }) {
      const lists = received.flatMap(({ from, content: { list } }) =>
        list?.by === from && list.value.phase === phase ? [list] : [],
      );
      const value = proposable(phase, (value) => listsFor({ value, phase }, lists).length, toPropose);
      if (self !== owner || value === null) return { ...state, proposed: null };
      const proof = listsFor({ value, phase }, lists);
      return { ...state, proposed: provenLock(sign({ value, phase, proof })) };
    },
  },
  // Second round: the owner asks all nodes to lock a value, and sends the proof.
  {
    send: ({ proposed }, { cluster }) => proposed && { to: cluster, content: { lock: proposed.signed } },
    receive(state, received, { phase, cluster }) {
      const lock = received
        .flatMap(({ content }) => content.lock ?? [])
        .find((signed) => signed.value.phase === phase && isBelieved(signed, cluster, toPropose));
      return lock ? { ...state, locks: locked(state.locks, provenLock(lock)) } : state;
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
  // Lock-release: the nodes exchange their locks with proofs, and release the older one of two that conflict.
  {
    send: ({ locks }, { cluster }) => ({
      to: cluster,
      content: { locks: locks.map(({ signed }) => signed) },
    }),
    receive(state, received, { cluster }) {
      const valid = received
        .flatMap(({ content: { locks = [] } }) => locks)
        .filter((signed) => isBelieved(signed, cluster, toPropose));
      return { ...state, locks: released(state.locks, valid.map(provenLock)) };
    },
  },
];

/** The algorithm alone. To see why locks need proofs, replace the rule `isBelieved`. */
export const algorithm2Rounds = (
  options: Options,
  isBelieved: typeof isValid = isValid,
): RoundAlgorithm<State<ProvenLock>, Attached<Content>> => {
  checkedOptions("algorithm2Rounds", options, dlsRoundsOptions);
  const counts = { ...quorums(options), ...options.quorums };
  return inPhases("Algorithm 2", options, counts, initialState, exchanges(counts, isBelieved));
};

export const algorithm2 = onKernel("algorithm2", algorithm2Rounds, 4, (t) => ({
  ...signatures,
  ...resilience(t, 3),
}));
