/** The values that each option takes, for `checkedOptions`. */

export const rumorMongeringOptions = {
  variant: {
    mode: ["push", "pull"],
    listens: ["feedback", "blind"],
    gives: ["coin", "counter"],
    k: "number",
    resets: "flag",
  },
  cycleMs: "number",
  cycles: "number",
  waitsForDisk: "flag",
} as const;
