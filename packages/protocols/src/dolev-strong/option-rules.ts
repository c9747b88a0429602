/** The values that each option takes, for `checkedOptions`. */

export const dolevStrongOptions = {
  f: "number",
  value: "any",
  transmitter: "text",
  phases: "number",
  phaseMs: "number",
} as const;
