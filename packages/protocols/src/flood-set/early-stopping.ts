/**
 * Early stopping consensus: if f' nodes crash in a run, every correct node decides by round min(f' + 2, f + 1), which
 * is optimal. If a node hears from as many nodes as in the previous round, nobody can tell it anything new. It
 * announces this in one more round, and then decides.
 * Paper: Dolev, Reischuk & Strong, "Early stopping in Byzantine agreement", JACM 37(4), 1990; for crashes, in the form
 * of Raynal, "Consensus in synchronous systems: a concise guided tour", PRDC 2002.
 * Left out: the same as in FloodSet. The decision is the smallest known value, not a default.
 */
import { inRounds, type RoundAlgorithm } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { crashesOnly, faultLimit, noLoss } from "../shared/assumptions.ts";
import { timelyRounds } from "../shared/timing-assumptions.ts";
import { alwaysOf, eventuallyWithin, inputOf, sometimesOf } from "./consensus.ts";
import type { Options } from "./flood-set.ts";
import { floodSetOptions } from "./option-rules.ts";

export type EarlyContent = { readonly estimate: number; readonly isLast: boolean };

export type EarlyState = {
  readonly estimate: number; //             the smallest value that it knows
  readonly heardFrom: number; //            the number of nodes heard from in the last round, including itself
  readonly isLast: boolean; //              whether it will decide after one more round
  readonly decision: number | null;
  readonly decidedIn: number | null; //     the round after which it decided
};

export const isEarly = "early stopping: with f' crashes, all have decided after min(f' + 2, f + 1) rounds";

/**
 * The rounds of a consensus that decides sooner if fewer than f nodes crash.
 *
 * @example
 * runPattern(earlyStoppingRounds({ inputs: [0, 1, 1], f: 2 }), ["A", "B", "C"], []);
 */
export const earlyStoppingRounds = (options: Options): RoundAlgorithm<EarlyState, EarlyContent> => {
  const { inputs, f, rounds = f + 1 } = checkedOptions("earlyStoppingRounds", options, floodSetOptions);
  return {
    name: "early stopping",
    rounds,
    view: ({ round, inner: { estimate, decision, decidedIn } }) => ({
      term: decision === null ? `round ${round}` : null,
      role: decision === null ? null : "decided",
      estimate,
      decision: { decided: decision },
      "after round": decidedIn,
    }),
    label: ({ content: { estimate, isLast } }) => `${isLast ? "last" : "vote"} ${estimate}`,

    init: ({ self, cluster }) => ({
      estimate: inputOf(inputs, self, cluster),
      heardFrom: cluster.length,
      isLast: false,
      decision: null,
      decidedIn: null,
    }),

    send: ({ estimate, isLast, decision }, _round, { peers }) =>
      decision === null ? peers.map((to) => ({ to, content: { estimate, isLast } })) : [],

    receive(state, inbox, round) {
      if (state.decision !== null) return state;
      if (state.isLast) return { ...state, decision: state.estimate, decidedIn: round };
      const heardFrom = new Set(inbox.map(({ from }) => from)).size + 1; // a set, because a message may arrive twice
      const estimate = Math.min(state.estimate, ...inbox.map(({ content }) => content.estimate));
      const isLast = heardFrom === state.heardFrom || inbox.some(({ content }) => content.isLast);
      const isOver = round === rounds;
      return {
        estimate,
        heardFrom,
        isLast,
        decision: isOver ? estimate : null,
        decidedIn: isOver ? round : null,
      };
    },

    always: {
      ...alwaysOf(inputs),
      [isEarly]: (nodes) => {
        const crashes = nodes.filter(({ up }) => !up).length;
        const last = Math.min(crashes + 2, f + 1);
        return nodes.every(({ up, state }) => !up || state.round <= last || state.inner.decision !== null);
      },
    },

    onStep: {
      "a decision is for ever": ({ inner: before }, _event, { inner: after }) =>
        before.decision === null || before.decision === after.decision,
    },

    sometimes: {
      ...sometimesOf(inputs),
      "some decide a round before others": (nodes) =>
        new Set(nodes.filter(({ up }) => up).map(({ state }) => state.inner.decision !== null)).size > 1,
    },
  };
};

export const earlyStopping = (given: Options) => {
  const { roundMs = 100, ...options } = checkedOptions("earlyStopping", given, floodSetOptions, [
    "inputs",
    "f",
  ]);
  const algorithm = earlyStoppingRounds(options);
  const eventually = eventuallyWithin((algorithm.rounds + 1) * roundMs);
  const assumes = {
    ...crashesOnly,
    ...noLoss,
    ...faultLimit(options.f),
    ...timelyRounds(roundMs, algorithm.rounds),
  };
  return inRounds({ ...algorithm, eventually, assumes }, { roundMs });
};
