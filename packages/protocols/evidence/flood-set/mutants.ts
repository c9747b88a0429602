/**
 * The algorithms with one rule broken in each mutant. `killedBy` is the property that catches it. Exercises use them,
 * too.
 */
import type { RoundAlgorithm } from "@lightcone/simulation";
import { agreement, validity } from "../../src/flood-set/consensus.ts";
import {
  type EarlyContent,
  earlyStoppingRounds,
  type EarlyState,
  isEarly,
} from "../../src/flood-set/early-stopping.ts";
import {
  type Content,
  defaultValue,
  floodSetRounds,
  type Options,
  type State,
} from "../../src/flood-set/flood-set.ts";
import { optFloodSetRounds, type OptState } from "../../src/flood-set/opt-flood-set.ts";
import type { Mutant } from "../../src/shared/mutant.ts";

type FloodSet = (options: Options) => RoundAlgorithm<State, Content>;
type OptFloodSet = (options: Options) => RoundAlgorithm<OptState, Content>;
type EarlyStopping = (options: Options) => RoundAlgorithm<EarlyState, EarlyContent>;

/** One round fewer than the lower bound. */
const stopsAfterFRounds: FloodSet = (options) => floodSetRounds({ ...options, rounds: options.f });

/** No node passes on the values of others. */
const tellsOnlyItsInput: FloodSet = (options) => ({
  ...floodSetRounds(options),
  send: (_state, _round, { peers, self, cluster }) =>
    peers.map((to) => ({ to, content: [options.inputs[cluster.indexOf(self)]!] })),
});

/** Only the values of the last round count. */
const forgetsEarlierRounds: FloodSet = (options) => {
  const correct = floodSetRounds(options);
  return {
    ...correct,
    receive: (state, inbox, round, context) =>
      correct.receive({ ...state, W: correct.init(context).W }, inbox, round, context),
  };
};

/** Agreement alone is trivial; validity rules this out. */
const alwaysDecidesTheDefault: FloodSet = (options) => {
  const correct = floodSetRounds(options);
  return {
    ...correct,
    receive: (...received) => {
      const state = correct.receive(...received);
      return state.decision === null ? state : { ...state, decision: defaultValue };
    },
  };
};

/**
 * FloodSet could decide the smallest value instead of a default. OptFloodSet cannot, because nodes know only some
 * values.
 */
const decidesTheLeastValue: OptFloodSet = (options) => {
  const correct = optFloodSetRounds(options);
  return {
    ...correct,
    receive: (...received) => {
      const state = correct.receive(...received);
      return state.decision === null ? state : { ...state, decision: state.W[0]! };
    },
  };
};

/** It decides as soon as a round seems complete, instead of announcing that in one more round. */
const decidesARoundTooEarly: EarlyStopping = (options) => {
  const correct = earlyStoppingRounds(options);
  return {
    ...correct,
    receive(before, inbox, round, context) {
      const state = correct.receive(before, inbox, round, context);
      const isHasty = state.isLast && state.decision === null;
      return isHasty ? { ...state, decision: state.estimate, decidedIn: round } : state;
    },
  };
};

/** It takes any n - f messages for a complete round. */
const trustsAnyQuorum: EarlyStopping = (options) => {
  const correct = earlyStoppingRounds(options);
  return {
    ...correct,
    receive(before, inbox, round, context) {
      const state = correct.receive(before, inbox, round, context);
      return { ...state, isLast: state.isLast || inbox.length + 1 >= context.cluster.length - options.f };
    },
  };
};

/** It never recognizes a complete round. */
const neverStopsEarly: EarlyStopping = (options) => {
  const correct = earlyStoppingRounds(options);
  return { ...correct, receive: (...received) => ({ ...correct.receive(...received), isLast: false }) };
};

export const floodSetMutants: Readonly<Record<string, Mutant<FloodSet>>> = {
  "stops after f rounds": { protocol: stopsAfterFRounds, killedBy: agreement },
  "tells only its input": { protocol: tellsOnlyItsInput, killedBy: agreement },
  "forgets earlier rounds": { protocol: forgetsEarlierRounds, killedBy: agreement },
  "always decides the default": { protocol: alwaysDecidesTheDefault, killedBy: validity },
};

export const optFloodSetMutants: Readonly<Record<string, Mutant<OptFloodSet>>> = {
  "decides the least value": { protocol: decidesTheLeastValue, killedBy: agreement },
};

export const earlyStoppingMutants: Readonly<Record<string, Mutant<EarlyStopping>>> = {
  "decides a round too early": { protocol: decidesARoundTooEarly, killedBy: agreement },
  "trusts any n - f messages": { protocol: trustsAnyQuorum, killedBy: agreement },
  "never stops early": { protocol: neverStopsEarly, killedBy: isEarly },
};
