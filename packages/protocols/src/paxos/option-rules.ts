/** The values that each option takes, for `checkedOptions`. */

export const singleDecreeOptions = {
  values: "object",
  headStartMs: "number",
  patience: "object",
  pause: "object",
} as const;
