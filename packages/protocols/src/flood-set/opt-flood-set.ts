/**
 * OptFloodSet: FloodSet with at most two messages on each link. A node sends its input, and then the first other value
 * that it learns. A node that knows two values will decide the default, so a third value would change nothing.
 * Source: Lynch, "Distributed Algorithms" (1996), §6.2.2.
 * Left out: the same as in FloodSet.
 */
import { inRounds, type RoundAlgorithm } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { crashesOnly, faultLimit, noLoss } from "../shared/assumptions.ts";
import { timelyRounds } from "../shared/timing-assumptions.ts";
import { alwaysOf, eventuallyWithin, inputOf, sometimesOf, union } from "./consensus.ts";
import { type Content, decide, type Options } from "./flood-set.ts";
import { floodSetOptions } from "./option-rules.ts";

export type OptState = {
  readonly W: readonly number[]; //         the values that the node knows, sorted
  readonly told: readonly number[]; //      the values that it has sent to all, at most two
  readonly decision: number | null;
};

/** The value to send in this round: first the input, then one other value. */
const news = ({ W, told }: OptState): number | undefined =>
  told.length < 2 ? W.find((value) => !told.includes(value)) : undefined;

export const optFloodSetRounds = (options: Options): RoundAlgorithm<OptState, Content> => {
  const { inputs, f, rounds = f + 1 } = checkedOptions("optFloodSetRounds", options, floodSetOptions);
  return {
    name: "OptFloodSet",
    rounds,

    init: ({ self, cluster }) => ({ W: [inputOf(inputs, self, cluster)], told: [], decision: null }),

    send(state, _round, { peers }) {
      const value = news(state);
      return value === undefined ? [] : peers.map((to) => ({ to, content: [value] }));
    },

    receive(state, inbox, round) {
      const value = news(state);
      const told = value === undefined ? state.told : union(state.told, [value]);
      const W = inbox.reduce((known, { content }) => union(known, content), state.W);
      return { W, told, decision: round === rounds ? decide(W) : null };
    },

    always: {
      ...alwaysOf(inputs),
      "no node sends more than two values": (nodes) =>
        nodes.every(({ state }) => state.inner.told.length <= 2),
    },

    sometimes: {
      ...sometimesOf(inputs),
      "a node knows three values": (nodes) => nodes.some(({ state }) => state.inner.W.length > 2),
    },
  };
};

export const optFloodSet = (given: Options) => {
  const { roundMs = 100, ...options } = checkedOptions("optFloodSet", given, floodSetOptions, [
    "inputs",
    "f",
  ]);
  const algorithm = optFloodSetRounds(options);
  const eventually = eventuallyWithin((algorithm.rounds + 1) * roundMs);
  const assumes = {
    ...crashesOnly,
    ...noLoss,
    ...faultLimit(options.f),
    ...timelyRounds(roundMs, algorithm.rounds),
  };
  return inRounds({ ...algorithm, eventually, assumes }, { roundMs });
};
