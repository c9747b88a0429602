/** The values that each option takes, for `checkedOptions`. */

export const chandyLamportOptions = {
  tokens: "number",
  passes: "number",
  everyMs: "number",
  snapshotAtMs: "number",
} as const;
