/** The values that each option takes, for `checkedOptions`. */

export const dynamodbOptions = {
  partitions: "list",
  patienceMs: "list",
  heartbeatMs: "number",
  missedBeats: "number",
  copyMs: "number",
  hasLogReplicas: "flag",
  capacity: { unitsPerSecond: "number", burstSeconds: "number" },
} as const;
