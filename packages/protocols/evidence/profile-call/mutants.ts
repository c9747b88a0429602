/** The profile call with one rule broken in each mutant. `killedBy` is the property that catches it. */
import type { Options } from "../../src/profile-call/options.ts";
import { profileCall, type Rules, soundRules } from "../../src/profile-call/profile-call.ts";
import { bounded, exactlyOnce, inTime, withinBudget } from "../../src/profile-call/properties.ts";
import type { Mutant } from "../../src/shared/mutant.ts";

type ProfileCall = ReturnType<typeof profileCall>;

export function profileCallMutants(
  options: Partial<Options> = {},
): Readonly<Record<string, Mutant<ProfileCall>>> {
  const withRules = (changed: Partial<Rules>) => profileCall(options, { ...soundRules, ...changed });
  return {
    "does the work of a key again": {
      protocol: withRules({ happens: () => true }),
      killedBy: exactlyOnce,
    },
    "serves what is past its deadline": {
      protocol: withRules({ isExpired: () => false }),
      killedBy: inTime,
    },
    "queues one more than its capacity": {
      protocol: withRules({ isFull: (waiting, capacity) => waiting > capacity }),
      killedBy: bounded,
    },
    "retries without asking its budget": {
      protocol: withRules({ spend: (purse) => purse - 1 }),
      killedBy: withinBudget,
    },
  };
}
