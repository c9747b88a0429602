/**
 * The common frame of the three algorithms: the nodes own the phases in turn, every message carries a PROPER set, and
 * quorums determine when a statement counts.
 */
import {
  type Assumptions,
  inRounds,
  type NodeId,
  type RoundAlgorithm,
  type Signature,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { intactData, noLossAfterGst, noRestarts } from "../shared/assumptions.ts";
import { skewWithin, timelyRoundsFrom } from "../shared/timing-assumptions.ts";
import { inputOf } from "../flood-set/consensus.ts";
import { always, decision, hasTerminated, termination, type Value, values } from "./consensus.ts";
import type { Lock } from "./locks.ts";
import { dlsOptions } from "./option-rules.ts";

type Consensus = {
  readonly initial: Value; //               its first value
  readonly proper: readonly Value[]; //     PROPER: values that may be decided, because a correct node began with them
  readonly decision: Value | null; //       null until it decides
};

export type State<L extends Lock = Lock> = Consensus & {
  readonly locks: readonly L[]; //          at most one for each value
  readonly proposed: L | null; //           its proposal, in a phase that it owns
};

/** The number of nodes whose statements are needed. */
export type Quorums = {
  /** Nodes that could accept a value, before the owner of a phase proposes it. */
  readonly toPropose: number;
  /** Nodes that have locked the value, before the owner decides it. */
  readonly toDecide: number;
  /** Nodes with the value in their PROPER sets, before a node adds it to its own. */
  readonly toTrust: number;
};

export type Options = {
  /** The first value of each node, 0 or 1, in the order of the cluster. */
  readonly inputs: readonly Value[];
  /** The number of nodes that may be faulty. */
  readonly t: number;
  /** Default: the quorums of the paper. With smaller ones consensus can fail. */
  readonly quorums?: Partial<Quorums>;
  /** The number of phases in a run. Default: two per node. In the paper a run never ends. */
  readonly phases?: number;
};

/** The position of a node in a run: the round, the phase and its owner. */
export type Position = {
  readonly round: number;
  readonly phase: number;
  readonly owner: NodeId;
  readonly self: NodeId;
  readonly cluster: readonly NodeId[];
  sign<Signed>(value: Signed): Signature<Signed>;
};

export type Received<Content> = readonly { readonly from: NodeId; readonly content: Content }[];

/**
 * One round of a phase: the message that a node sends, with its receivers (itself included), and the new state after
 * the round.
 */
export type Exchange<S, Content> = {
  send(state: S, at: Position): { readonly to: readonly NodeId[]; readonly content: Content } | null;
  receive(state: S, received: Received<Content>, at: Position): S;
};

/** Every message carries the PROPER set of its sender. */
export type Attached<Content> = Content & { readonly proper: readonly Value[] };

/** The PROPER set after a round: a value becomes proper when enough other nodes have it in their sets. */
const trusted = (
  proper: readonly Value[],
  others: readonly (readonly Value[])[],
  enough: number,
): readonly Value[] =>
  values.filter(
    (value) => proper.includes(value) || others.filter((set) => set.includes(value)).length >= enough,
  );

/** The nodes own the phases in turn: phase k belongs to node k modulo N. */
export const ownerOf = (phase: number, cluster: readonly NodeId[]): NodeId =>
  cluster[(phase - 1) % cluster.length]!;

/** The first state of a node: its own value is proper, and it has no locks. */
export const initialState = (initial: Value): State<never> => ({
  initial,
  proper: [initial],
  locks: [],
  proposed: null,
  decision: null,
});

/** A faulty node may send several messages in a round, but only the first one counts. */
const firstOfEach = <Content>(received: Received<Content>): Received<Content> =>
  received.filter(({ from }, i) => received.findIndex((other) => other.from === from) === i);

/** An algorithm whose phases consist of these rounds, repeated. */
export function inPhases<S extends Consensus, Content extends object>(
  name: string,
  { inputs, phases = 2 * inputs.length }: Options,
  { toTrust }: Quorums,
  begin: (initial: Value) => S,
  exchanges: readonly Exchange<S, Content>[],
): RoundAlgorithm<S, Attached<Content>> {
  const positionOf = (
    round: number,
    { self, cluster, sign }: Pick<Position, "self" | "cluster" | "sign">,
  ): Position => {
    const phase = Math.ceil(round / exchanges.length);
    return { round, phase, owner: ownerOf(phase, cluster), self, cluster, sign };
  };
  const exchangeOf = (round: number) => exchanges[(round - 1) % exchanges.length]!;
  const messageOf = (state: S, round: number, at: Position) => {
    const message = exchangeOf(round).send(state, at);
    return message && { ...message, content: { ...message.content, proper: state.proper } };
  };
  return {
    name,
    rounds: phases * exchanges.length,
    init: ({ self, cluster }) => begin(inputOf(inputs, self, cluster) as Value),

    send(state, round, context) {
      const { to = [], content } = messageOf(state, round, positionOf(round, context)) ?? {};
      return to.filter((node) => node !== context.self).map((node) => ({ to: node, content: content! }));
    },

    receive(before, inbox, round, context) {
      const at = positionOf(round, context);
      const own = messageOf(before, round, at);
      const others = firstOfEach(inbox);
      const received = own?.to.includes(at.self)
        ? [{ from: at.self, content: own.content }, ...others]
        : others;
      const sets = others.map(({ content }) => content.proper);
      const state = { ...before, proper: trusted(before.proper, sets, toTrust) };
      return exchangeOf(round).receive(state, received, at);
    },

    always,
    onStep: {
      "a decision is final": (before, _event, after) =>
        before.inner.decision === null || before.inner.decision === after.inner.decision,
    },
    sometimes: {
      "a value is decided though the nodes began with different ones": (nodes) =>
        new Set(nodes.map(({ state }) => state.inner.initial)).size > 1 &&
        nodes.some((node) => decision(node.state) !== null),
    },
  };
}

export type Timed = Options & {
  /** Longer than a message takes after GST. */
  readonly roundMs?: number;
  /**
   * Whether rounds begin at fixed times of a node's clock, which the model must then have. A node that has paused then
   * catches up with the others. By default each round follows the one before, and such a node stays behind.
   */
  readonly byClock?: boolean;
  /**
   * The time of GST, for the property of termination; the nodes do not know it. Default: termination by the end of the
   * run.
   */
  readonly gstMs?: number;
};

/**
 * The number of rounds after GST in which every correct node decides: one release of locks, and then one phase of each
 * node. These are the 4(N + 1) rounds that the paper gives for Algorithm 1.
 */
export const boundOf = (roundsInPhase: number, n: number): number => roundsInPhase * (n + 1);

/** The first round in which no message is lost. */
export const stableFrom = (gstMs: number, roundMs: number): number => Math.ceil(gstMs / roundMs) + 1;

/** Turns an algorithm into a protocol for the simulator, in rounds of a node's clock. */
export const onKernel =
  <S extends Consensus, Content>(
    name: string,
    make: (options: Options) => RoundAlgorithm<S, Content>,
    roundsInPhase: number,
    tolerates: (t: number) => Assumptions,
  ) =>
  (given: Timed) => {
    const {
      roundMs = 100,
      byClock = false,
      gstMs,
      ...options
    } = checkedOptions(name, given, dlsOptions, ["inputs", "t"]);
    const algorithm = make(options);
    const last =
      gstMs === undefined
        ? algorithm.rounds
        : stableFrom(gstMs, roundMs) + boundOf(roundsInPhase, options.inputs.length);
    const eventually = { [termination]: { withinMs: last * roundMs, holds: hasTerminated } };
    const assumes = {
      ...tolerates(options.t),
      ...intactData,
      ...noRestarts,
      ...noLossAfterGst,
      ...skewWithin(0),
      ...timelyRoundsFrom(gstMs ?? 0, roundMs),
    };
    return inRounds({ ...algorithm, eventually, assumes }, { roundMs, byClock });
  };
