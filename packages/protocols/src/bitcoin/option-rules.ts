/** The values that each option takes, for `checkedOptions`. */

export const bitcoinOptions = {
  power: "object",
  spacingMs: "number",
  retargetEvery: "number",
  subsidy: "number",
  maturity: "number",
  confirmations: "number",
  reconnectMs: "number",
} as const;
