/** The values that each option takes, for `checkedOptions`. */

export const zabOptions = {
  application: "object",
  heartbeatMs: "number",
  patienceMs: "number",
  settleMs: "number",
  logLength: "number",
} as const;
