/** The values that each option takes, for `checkedOptions`. */

export const chordOptions = {
  bits: "number",
  listLength: "number",
  stabilizeMs: "number",
  fixFingersMs: "number",
  timeoutMs: "number",
  joins: "object",
  lookups: "list",
} as const;
