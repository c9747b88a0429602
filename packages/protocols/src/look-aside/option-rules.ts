/** The values that each option takes, for `checkedOptions`. */
import { eachItem } from "@lightcone/simulation/parts";

export const lookAsideOptions = {
  script: eachItem({ at: "text", atMs: "number", write: "number" }),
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
