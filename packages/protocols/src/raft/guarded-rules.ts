import { freezeValue } from "@lightcone/simulation/parts";
import { type Log, merge } from "./log.ts";
import type { Rules } from "./state.ts";

/**
 * Gives a replaced `merge` only frozen logs. The properties skip entries that they have seen, so they would miss a change
 * in place, and conflicts mostly come late in a run, when the simulator freezes few states.
 */
export function guardedRules(rules: Rules): Rules {
  if (rules.merge === merge) return rules;
  let frozen: Log | null = null;
  return {
    ...rules,
    merge(log, after, entries) {
      freezeValue(log, () => ({ noun: "log", origin: "of a server" }), frozen);
      frozen = log;
      return rules.merge(log, after, entries);
    },
  };
}
