/** The values that each option takes, for `checkedOptions`. */

export const oralMessagesOptions = {
  m: "number",
  order: ["attack", "retreat"],
  commander: "text",
  roundMs: "number",
} as const;
