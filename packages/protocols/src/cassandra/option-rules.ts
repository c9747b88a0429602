/** The values that each option takes, for `checkedOptions`. */

export const cassandraOptions = {
  dataCenters: "object",
  replicationFactor: "number",
  consistency: ["ONE", "QUORUM", "LOCAL_QUORUM", "ALL", "SERIAL"],
  commitLog: ["periodic", "batch"],
  commitLogMs: "number",
  readRepair: ["none", "blocking"],
  readsAsk: ["all", "enough"],
  timeoutMs: "number",
  gossipMs: "number",
  phiThreshold: "number",
  hintWindowMs: "number",
  gcGraceMs: "number",
  compactionMs: "number",
  repairMs: "number",
} as const;
