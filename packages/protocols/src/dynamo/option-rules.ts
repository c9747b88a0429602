/** The values that each option takes, for `checkedOptions`. */

export const dynamoOptions = {
  N: "number",
  R: "number",
  W: "number",
  tokensPerNode: "number",
  patienceMs: "number",
  gossipMs: "number",
  antiEntropyMs: "number",
  spare: "list",
  clockPairs: "number",
} as const;
