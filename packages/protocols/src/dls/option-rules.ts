/** The values that each option takes, for `checkedOptions`. */

export const dlsOptions = {
  inputs: "list",
  t: "number",
  quorums: { toPropose: "number", toDecide: "number", toTrust: "number" },
  phases: "number",
  roundMs: "number",
  byClock: "flag",
  gstMs: "number",
} as const;
