/** Mutants of Ping: one rule is broken in each. `killedBy` is the property that catches it. */
import { defineProtocol } from "@lightcone/simulation";
import { type Options, ping } from "../../src/ping/ping.ts";
import type { Mutant } from "../../src/shared/mutant.ts";

export function pingMutants(
  options: Partial<Options> = {},
): Readonly<Record<string, Mutant<ReturnType<typeof ping>>>> {
  const correct = ping(options);
  const killedBy = "strong accuracy: no node is suspected before it crashes";
  return {
    "whoever is asked is suspected until the answer comes": {
      protocol: defineProtocol({
        ...correct,
        onTimer: {
          ...correct.onTimer,
          "next round": (state, context) => {
            const [asking, ...rest] = correct.onTimer["next round"](state, context);
            return [{ ...asking, suspected: context.peers }, ...rest];
          },
        },
      }),
      killedBy,
    },
    "an answer is heard and forgotten": {
      protocol: defineProtocol({
        ...correct,
        onMessage: { ...correct.onMessage, Pong: (state) => [state] },
      }),
      killedBy,
    },
  };
}
