/** The values that each option takes, for `checkedOptions`. */

export const pbftClientsOptions = {
  clients: "any",
  operations: "number",
  operation: "function",
  f: "number",
  think: "object",
  patienceMs: "number",
} as const;

export const pbftOptions = {
  f: "number",
  machine: "object",
  checkpointEvery: "number",
  window: "number",
  patienceMs: "number",
  resendMs: "number",
  writesFirst: "flag",
} as const;
