/** Bracha's broadcast with one rule broken, and the property that each mutant violates. */
import * as bracha from "../../src/reliable-broadcast/bracha.ts";
import type { Mutant } from "../../src/shared/mutant.ts";

type Bracha = ReturnType<typeof bracha.brachaBroadcast>;

export function brachaMutants(options: bracha.Options): Readonly<Record<string, Mutant<Bracha>>> {
  const { brachaBroadcast, brachaRules } = bracha;
  const sound = brachaBroadcast(options);
  const withRules = (changed: Partial<bracha.Rules>) =>
    brachaBroadcast(options, { ...brachaRules, ...changed });
  return {
    "takes f + 1 echoes for enough": {
      protocol: withRules({ echoes: (_n, f) => f + 1 }),
      // Agreement still holds: two correct nodes can be ready for different values, but only one value gets 2f + 1.
      killedBy: bracha.totality,
    },
    "joins one node that is ready": {
      protocol: withRules({ readiesToJoin: () => 1 }),
      killedBy: bracha.integrity,
    },
    "never joins those that are ready": {
      protocol: withRules({ readiesToJoin: () => Infinity }),
      killedBy: bracha.totality,
    },
    "delivers when f + 1 are ready": {
      protocol: withRules({ readiesToDeliver: (f) => f + 1 }),
      killedBy: bracha.totality,
    },
    "echoes whatever it is told": {
      protocol: {
        ...sound,
        onMessage: {
          ...sound.onMessage,
          Initial: (state, message, context) =>
            sound.onMessage.Initial({ ...state, echoed: null }, message, context),
        },
      },
      killedBy: bracha.totality,
    },
    "delivers what it is told": {
      protocol: {
        ...sound,
        onMessage: {
          ...sound.onMessage,
          Initial(state, message, context) {
            const [after, ...rest] = sound.onMessage.Initial(state, message, context);
            return [{ ...after, delivered: after.delivered ?? message.value }, ...rest];
          },
        },
      },
      killedBy: bracha.agreement,
    },
    "takes anybody for the sender": {
      protocol: withRules({ mayBegin: () => true }),
      killedBy: bracha.integrity,
    },
  };
}
