/** The values that each option takes, for `checkedOptions`. */

export const kademliaOptions = {
  bits: "number",
  k: "number",
  alpha: "number",
  timeoutMs: "number",
  holders: "object",
  joins: "object",
  lookups: "list",
} as const;
