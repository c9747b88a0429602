/** The values that each option takes, for `checkedOptions`. */

export const leasedLockOptions = {
  leaseMs: "number",
  marginMs: "number",
  actMs: "number",
  turns: "number",
  writes: "number",
  workMs: "number",
  isFenced: "flag",
  looksAgain: "flag",
  leaseClock: "any",
} as const;
