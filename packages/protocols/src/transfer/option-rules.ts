/** The values that each option takes, for `checkedOptions`. */

export const fileTransferOptions = {
  checks: "list",
  faults: { link: "number", disk: "number", memory: "number", router: "number" },
  againMs: "number",
} as const;

export const hopsOptions = {
  packets: "number",
  hopRetries: "flag",
  endToEnd: "flag",
  loss: "number",
  damage: "number",
  hopMs: "number",
  endMs: "number",
  durable: "flag",
} as const;

export const stopAndWaitOptions = {
  items: "number",
  timeoutMs: "number",
  modulo: "number",
  durable: "flag",
} as const;
