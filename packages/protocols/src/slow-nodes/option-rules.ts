/** The values that each option takes, for `checkedOptions`. */

export const slowNodesOptions = {
  inputs: "list",
  t: "number",
  deltaMs: "number",
  rho: "number",
  rules: "object",
} as const;
