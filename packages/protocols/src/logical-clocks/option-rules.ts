/** The values that each option takes, for `checkedOptions`. */

export const hybridOptions = {
  acts: "number",
  everyMs: "number",
  internalShare: "number",
  epsilonMs: "number",
} as const;
