/** The values that each option takes, for `checkedOptions`. */
import { delayRules, eachItem } from "@lightcone/simulation/parts";

export const profileCallOptions = {
  services: "list",
  order: ["sequential", "parallel"],
  deadlineMs: "number",
  timeoutMs: "number",
  tries: "number",
  backoff: {
    policy: ["none", "exponential", "equal jitter", "full jitter", "decorrelated"],
    baseMs: "number",
    capMs: "number",
  },
  budget: { earned: "number", saved: "number" },
  hedgeMs: "number",
  isTied: "flag",
  throttle: "number",
  breaker: { failures: "number", window: "number", coolMs: "number" },
  capacity: "number",
  work: eachItem({ weight: "number", takes: delayRules, isOk: "flag" }),
  carriesRemainingTime: "flag",
  hasDisks: "flag",
} as const;
