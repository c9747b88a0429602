/** The values that each option takes, for `checkedOptions`. */
import { delayRules } from "@lightcone/simulation/parts";

export const transactionsOptions = {
  clients: "any",
  operations: "number",
  mix: "list",
  think: delayRules,
  patienceMs: "number",
} as const;

export const spannerOptions = {
  groups: "number",
  groupOf: "function",
  leaseMs: "number",
  patienceMs: "list",
  heartbeatMs: "number",
  transactionMs: "number",
} as const;
