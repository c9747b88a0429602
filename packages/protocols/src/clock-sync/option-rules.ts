/** The values that each option takes, for `checkedOptions`. */

export const cristianOptions = {
  minMs: "number",
  attempts: "number",
  everyMs: "number",
  rho: "number",
} as const;
