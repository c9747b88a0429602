/** The values that each option takes, for `checkedOptions`. */

export const transactionsOptions = {
  clients: "any",
  operations: "number",
  mix: "list",
  think: "object",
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
