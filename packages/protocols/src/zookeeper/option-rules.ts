/** The values that each option takes, for `checkedOptions`. */

export const sessionsOptions = {
  clients: "any",
  program: { initial: "any", on: "function" },
  at: "object",
  knows: "object",
  timeoutMs: "number",
  startMs: "number",
  goneMs: "object",
} as const;

export const zookeeperOptions = {
  patienceMs: "number",
  heartbeatMs: "number",
  logLength: "number",
  settleMs: "number",
  znodes: "object",
} as const;
