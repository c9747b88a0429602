/**
 * Traitors, for any of the algorithms that tolerate them. A traitor runs two copies of the algorithm, one that began
 * with 0 and one that began with 1. Both forget their locks, so that their value seems acceptable in every phase, and
 * propose it with too little support. Each other node receives the messages of one copy, or none.
 */
import { draw, type NodeId, type RoundAlgorithm, stream } from "@lightcone/simulation";
import { type Value, values } from "../../src/dls/consensus.ts";
import type { Options } from "../../src/dls/phases.ts";

/** The copy whose messages a node receives in a round, by its value; null for none. */
export type Face = (to: NodeId, round: number) => Value | null;

/** Shows 1 to these nodes and 0 to all others, in every round. */
export const twoFaced =
  (ones: readonly NodeId[]): Face =>
  (to) =>
    ones.includes(to) ? 1 : 0;

/** A random choice for each node and round. */
export const fickle =
  (seed: number): Face =>
  (to, round) =>
    faces[Math.floor(faces.length * draw(stream(seed, "face", to), round))]!;

const faces = [...values, null] as const;

type Locking = { readonly locks: readonly unknown[] };

/** The rounds of such a traitor: for `inRounds` and the simulator's `byzantine`, or for `amongTraitors`. */
export function traitor<Inner extends Locking, Content>(
  make: (options: Options) => RoundAlgorithm<Inner, Content>,
  options: Options,
  face: Face,
): RoundAlgorithm<readonly Inner[], Content> {
  const reckless = { toPropose: 1, toDecide: Infinity, toTrust: Infinity };
  const parts = values.map((value) =>
    make({ ...options, inputs: options.inputs.map(() => value), quorums: reckless }),
  );
  const roundsInPhase = parts[0]!.rounds / (options.phases ?? 2 * options.inputs.length);
  return {
    name: "traitor",
    rounds: parts[0]!.rounds,
    init: (context) => parts.map((part) => part.init(context)),
    send(states, round, context) {
      const sent = parts.map((part, i) => part.send(states[i]!, round, context));
      return context.peers.flatMap((peer) => {
        const value = face(peer, round);
        return value === null ? [] : sent[value]!.filter(({ to }) => to === peer);
      });
    },
    receive: (states, inbox, round, context) =>
      parts.map((part, i) => {
        const state = part.receive(states[i]!, inbox, round, context);
        return round % roundsInPhase === 0 ? { ...state, locks: [] } : state;
      }),
  };
}

/** The algorithm in lock-step with some traitors in the cluster: for `playRounds`. */
export function amongTraitors<Inner, Content>(
  algorithm: RoundAlgorithm<Inner, Content>,
  traitors: Readonly<Record<NodeId, RoundAlgorithm<readonly Inner[], Content>>>,
): RoundAlgorithm<Inner, Content> {
  const followedBy = (node: NodeId) =>
    (traitors[node] ?? algorithm) as unknown as RoundAlgorithm<Inner, Content>;
  return {
    ...algorithm,
    init: (context) => followedBy(context.self).init(context),
    send: (state, round, context) => followedBy(context.self).send(state, round, context),
    receive: (state, inbox, round, context) => followedBy(context.self).receive(state, inbox, round, context),
  };
}
