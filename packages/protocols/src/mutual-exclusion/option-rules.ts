/** The values that each option takes, for `checkedOptions`. */

export const ricartAgrawalaOptions = {
  turns: "number",
  insideMs: "number",
  awayMs: "number",
  answersWithinMs: "number",
} as const;
