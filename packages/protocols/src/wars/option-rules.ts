/** The values that each option takes, for `checkedOptions`. */

export const partialQuorumsOptions = {
  r: "number",
  w: "number",
  afterMs: "number",
  isFaultTolerant: "flag",
} as const;
