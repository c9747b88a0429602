/** The values that each option takes, for `checkedOptions`. */

export const raftOptions = {
  machine: "object",
  voters: "list",
  electionMs: "list",
  heartbeatMs: "number",
  preVote: "flag",
  checkQuorum: "flag",
  noop: "flag",
  reads: ["lease", "log", "readIndex"],
  rho: "number",
  batch: "number",
  compactAfter: "number",
} as const;
