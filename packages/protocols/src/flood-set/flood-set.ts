/**
 * FloodSet: consensus in a synchronous system where at most f of n > f nodes crash. In each of f + 1 rounds, every node
 * sends all values that it knows to all others. At least one round is free of crashes, and after it all nodes know the
 * same values.
 * Source: Lynch, "Distributed Algorithms" (1996), §6.2.1. The idea is older, and f rounds are not enough (Fischer &
 * Lynch, IPL 14(4), 1982; Dolev & Strong, SIAM J. Comput. 12(4), 1983; a short proof in Aguilera & Toueg, IPL 71,
 * 1999).
 * Left out: values that are not numbers, and nodes that omit messages without crashing, which FloodSet does not
 * tolerate.
 */
import { inRounds, type RoundAlgorithm } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { crashesOnly, faultLimit, noLoss } from "../shared/assumptions.ts";
import { areIdentical } from "../shared/cached.ts";
import { timelyRounds } from "../shared/timing-assumptions.ts";
import {
  agreement,
  alwaysOf,
  eventuallyWithin,
  inputOf,
  type Inputs,
  sometimesOf,
  union,
  validity,
} from "./consensus.ts";
import { floodSetOptions } from "./option-rules.ts";

/** All values that the sender knows. */
export type Content = readonly number[];

export type State = {
  readonly W: readonly number[]; //         the values that the node knows, sorted
  readonly decision: number | null; //      made after the last round, and final
};

export type Options = {
  /** The input of each node, in the order of the cluster. */
  readonly inputs: Inputs;
  /** The maximum number of crashes. */
  readonly f: number;
  /** Default: f + 1. With fewer rounds, agreement can fail. */
  readonly rounds?: number;
  /** The length of a round; it must exceed the delay of every message. */
  readonly roundMs?: number;
};

/** The decision if a node knows several values: the same on every node. */
export const defaultValue = 0;

/** Decides the only known value, or the default if there are several. */
export const decide = (W: readonly number[]): number => (W.length === 1 ? W[0]! : defaultValue);

const outcomeOf = (node: string, { W, decision }: State): string =>
  `${node} has heard ${W.length === 1 ? "only " : ""}of ${W.join(" and ")} and decides ${decision}`;

/**
 * Only the rounds, without a clock: for `inRounds` or `playRounds`.
 *
 * @example
 * playRounds(floodSetRounds({ inputs: [0, 1, 1], f: 1 }), ["A", "B", "C"], nobodyFails);
 */
export const floodSetRounds = (options: Options): RoundAlgorithm<State, Content> => {
  const { inputs, f, rounds = f + 1 } = checkedOptions("floodSetRounds", options, floodSetOptions);
  return {
    name: "FloodSet",
    rounds,
    view: ({ inner: { W, decision } }) => ({
      role: `knows ${W.join(", ")}`,
      decision: { decided: decision },
    }),
    label: ({ content }) => `{${content.join(", ")}}`,

    init: ({ self, cluster }) => ({ W: [inputOf(inputs, self, cluster)], decision: null }),

    send: ({ W }, _round, { peers }) => peers.map((to) => ({ to, content: W })),

    receive(state, inbox, round) {
      const W = inbox.reduce((known, { content }) => union(known, content), state.W);
      return { W, decision: round === rounds ? decide(W) : null };
    },

    always: alwaysOf(inputs),

    explain: {
      [agreement](nodes, { node, state: { inner } }) {
        const other = nodes.find(({ state }) => ![null, inner.decision].includes(state.inner.decision))!;
        return `The nodes disagree after round ${rounds}: ${outcomeOf(other.id, other.state.inner)}, but ${outcomeOf(node, inner)}.`;
      },
      [validity]: (_, { node, state }) =>
        `Every node started with ${inputs[0]}, but ${outcomeOf(node, state.inner)}.`,
    },

    onStep: {
      "a node forgets no value": (before, _event, after) =>
        before.inner.W.every((value) => after.inner.W.includes(value)),
    },

    sometimes: {
      ...sometimesOf(inputs),
      "a crash leaves nodes that know different values": (nodes) => {
        if (!nodes.some(({ up, state }) => !up && state.round > 0)) return false;
        const known = nodes.filter(({ up }) => up).map(({ state }) => state.inner.W);
        return known.some((W) => !areIdentical(W, known[0]!));
      },
    },
  };
};

/**
 * FloodSet as a protocol, with rounds of `roundMs`.
 *
 * @example
 * simulate(floodSet({ inputs: [0, 1, 1], f: 1 }), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 * });
 */
export const floodSet = (given: Options) => {
  const { roundMs = 100, ...options } = checkedOptions("floodSet", given, floodSetOptions, ["inputs", "f"]);
  const algorithm = floodSetRounds(options);
  const eventually = eventuallyWithin((algorithm.rounds + 1) * roundMs);
  const assumes = {
    ...crashesOnly,
    ...noLoss,
    ...faultLimit(options.f),
    ...timelyRounds(roundMs, algorithm.rounds),
  };
  return inRounds({ ...algorithm, eventually, assumes }, { roundMs });
};
