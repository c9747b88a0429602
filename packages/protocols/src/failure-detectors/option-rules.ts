/** The values that each option takes, for `checkedOptions`. */

export const phiAccrualOptions = {
  periodMs: "number",
  threshold: "number",
  distribution: ["normal", "exponential"],
  window: "number",
  floorMs: "number",
} as const;
