/** The values that each option takes, for `checkedOptions`. */
import { delayRules } from "@lightcone/simulation/parts";

export const singleDecreeOptions = {
  values: "object",
  headStartMs: "number",
  patience: delayRules,
  pause: delayRules,
} as const;
