/** Generals who agree without communicating, and the property that each mutant violates. */
import type { Mutant } from "../../src/shared/mutant.ts";
import { type Options, type State, twoGenerals, validity } from "../../src/two-generals/two-generals.ts";

/** Makes the same decision at dawn, whatever letters arrived. */
const always = (options: Partial<Options>, decision: State["decision"]) => {
  const generals = twoGenerals(options);
  return { ...generals, onTimer: { dawn: (state: State) => [{ ...state, decision }] as const } };
};

export const mutants = (
  options: Partial<Options> = {},
): Readonly<Record<string, Mutant<ReturnType<typeof twoGenerals>>>> => ({
  "both attack in any case": { protocol: always(options, "attack"), killedBy: validity },
  "both stay in any case": { protocol: always(options, "stay"), killedBy: "both attack" },
});
