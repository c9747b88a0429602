/** OM(m) with one rule broken in each mutant. `killedBy` is the property that catches it. */
import type { RoundAlgorithm } from "@lightcone/simulation";
import {
  type Content,
  ic1,
  ic2,
  majority,
  type Options,
  oralMessagesRounds,
  type State,
} from "../../src/oral-messages/oral-messages.ts";
import type { Mutant } from "../../src/shared/mutant.ts";

type Make = (options: Options) => RoundAlgorithm<State, Content>;

/** It runs one round too few. */
const listensARoundTooShort: Make = (options) => oralMessagesRounds({ ...options, m: options.m - 1 });

/** It collects the others' reports, but ignores them. */
const obeysWhatItHeardItself: Make = (options) => {
  const { commander = "A" } = options;
  const correct = oralMessagesRounds(options);
  return {
    ...correct,
    receive(before, inbox, round, context) {
      const state = correct.receive(before, inbox, round, context);
      const decision = state.decision === null ? null : (state.heard[commander] ?? "retreat");
      return context.self === commander ? state : { ...state, decision };
    },
  };
};

/** It counts only the others' reports, and not what it heard itself. */
const trustsOthersOnly: Make = (options) => {
  const { commander = "A" } = options;
  const correct = oralMessagesRounds(options);
  return {
    ...correct,
    receive(before, inbox, round, context) {
      const state = correct.receive(before, inbox, round, context);
      if (context.self === commander || state.decision === null) return state;
      const reports = context.peers.filter((node) => node !== commander);
      return {
        ...state,
        decision: majority(reports.map((node) => state.heard[`${commander} ${node}`] ?? "retreat")),
      };
    },
  };
};

/** It attacks if anyone says so, whatever the majority says. */
const attacksAtTheFirstWord: Make = (options) => {
  const { commander = "A" } = options;
  const correct = oralMessagesRounds(options);
  return {
    ...correct,
    receive(before, inbox, round, context) {
      const state = correct.receive(before, inbox, round, context);
      const isTold = Object.values(state.heard).includes("attack");
      return context.self !== commander && state.decision !== null && isTold
        ? { ...state, decision: "attack" }
        : state;
    },
  };
};

export const oralMessagesMutants: Readonly<Record<string, Mutant<Make>>> = {
  "listens a round too short": { protocol: listensARoundTooShort, killedBy: ic1 },
  "obeys what it heard itself": { protocol: obeysWhatItHeardItself, killedBy: ic1 },
  "trusts others only": { protocol: trustsOthersOnly, killedBy: ic2 },
  "attacks at the first word": { protocol: attacksAtTheFirstWord, killedBy: ic2 },
};
