/** The values that each option takes, for `checkedOptions`. */

export const shopOptions = {
  visits: "number",
  photos: "number",
  window: "number",
  caches: "flag",
  asksAgain: "flag",
  tries: "number",
  timeoutMs: "number",
  remembersMs: "number",
  validMs: "number",
  looksUpAgain: "flag",
  writesFirst: "flag",
  machines: "object",
} as const;
