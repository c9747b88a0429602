/** The values that each option takes, for `checkedOptions`. */
import { eachItem, eachValue } from "@lightcone/simulation/parts";

export const chordOptions = {
  bits: "number",
  listLength: "number",
  stabilizeMs: "number",
  fixFingersMs: "number",
  timeoutMs: "number",
  joins: eachValue({ atMs: "number", via: "text" }),
  lookups: eachItem({ atMs: "number", from: "text", key: "number" }),
} as const;
