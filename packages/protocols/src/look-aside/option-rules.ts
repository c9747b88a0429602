/** The values that each option takes, for `checkedOptions`. */

export const lookAsideOptions = {
  script: "list",
  isWarm: "flag",
  onWrite: ["update, then delete", "delete, then update", "update, then replace"],
  leases: ["none", "for every miss", "one at a time"],
  leaseMs: "number",
  retryMs: "number",
  ttlMs: "number",
  queryMs: "number",
  connections: "number",
  deletesOnError: "flag",
} as const;
