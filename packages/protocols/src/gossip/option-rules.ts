/** The values that each option takes, for `checkedOptions`. */

export const variantOptions = {
  mode: ["push", "pull"],
  listens: ["feedback", "blind"],
  gives: ["coin", "counter"],
  k: "number",
  resets: "flag",
} as const;

export const rumorMongeringOptions = {
  variant: variantOptions,
  cycleMs: "number",
  cycles: "number",
  waitsForDisk: "flag",
} as const;
