/** The values that each option takes, for `checkedOptions`. */
import { eachItem, eachValue } from "@lightcone/simulation/parts";

export const kademliaOptions = {
  bits: "number",
  k: "number",
  alpha: "number",
  timeoutMs: "number",
  holders: "object",
  joins: eachValue({ atMs: "number", via: "text" }),
  lookups: eachItem({ atMs: "number", from: "text", key: "number" }),
} as const;
