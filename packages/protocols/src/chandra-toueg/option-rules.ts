/** The values that each option takes, for `checkedOptions`. */

export const chandraTouegOptions = {
  inputs: "list",
  periodMs: "number",
  firstTimeoutMs: "number",
  rules: "object",
} as const;
