/** The values that each option takes, for `checkedOptions`. */

export const multiPaxosOptions = {
  machine: "object",
  members: "list",
  window: "number",
  compactAfter: "number",
  patienceMs: "list",
  heartbeatMs: "number",
} as const;
