/** The values that each option takes, for `checkedOptions`. */

export const etcdOptions = {
  rho: "number",
  batch: "number",
  heartbeatMs: "number",
  reads: ["lease", "log", "readIndex"],
  electionMs: "list",
  voters: "list",
  preVote: "flag",
  checkQuorum: "flag",
  noop: "flag",
  compactAfter: "number",
  leaseClock: "any",
} as const;
