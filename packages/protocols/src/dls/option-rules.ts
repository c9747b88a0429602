/** The values that each option takes, for `checkedOptions`. */

export const dlsRoundsOptions = {
  inputs: "list",
  t: "number",
  quorums: { toPropose: "number", toDecide: "number", toTrust: "number" },
  phases: "number",
} as const;

export const dlsOptions = {
  ...dlsRoundsOptions,
  roundMs: "number",
  byClock: "flag",
  gstMs: "number",
} as const;
