/** Spanner with one rule broken, and the property of the servers or of the clients' history that each mutant violates. */
import { disjointLeases, externalConsistency } from "../../src/spanner/properties.ts";
import { type Rules, standardRules } from "../../src/spanner/rules.ts";
import { justAfter } from "../../src/spanner/true-time.ts";
import { exactReads, strictSerializability } from "./client-history.ts";

export type BrokenSpanner = { readonly rules: Rules; readonly killedBy: string };

const broken: Readonly<Record<string, readonly [killedBy: string, Partial<Rules>]>> = {
  "nobody waits until a timestamp has passed": [externalConsistency, { isOver: () => true }],
  "a timestamp is only later than the one before": [
    externalConsistency,
    { assign: (_, lastMs, preparedMs) => Math.max(justAfter(lastMs), ...preparedMs) },
  ],
  "a commit may be earlier than what was prepared": [
    exactReads,
    { assign: (arrivedMs, lastMs) => Math.max(arrivedMs, justAfter(lastMs)) },
  ],
  "reads do not mind who is prepared": [exactReads, { safeOfPrepared: () => Infinity }],
  "a replica votes for another candidate before its vote is over": [disjointLeases, { mayVote: () => true }],
  "who writes does not mind who has read": [
    strictSerializability,
    {
      conflict: (a, b) => Object.entries(a).some(([key, mode]) => mode === "write" && b[key] === "write"),
    },
  ],
};

export const mutants: Readonly<Record<string, BrokenSpanner>> = Object.fromEntries(
  Object.entries(broken).map(([name, [killedBy, rules]]) => [
    name,
    { killedBy, rules: { ...standardRules, ...rules } },
  ]),
);
