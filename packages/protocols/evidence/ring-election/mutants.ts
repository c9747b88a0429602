/** The election with one rule broken, and the property that each mutant violates. */
import { changRoberts, type Options } from "../../src/ring-election/chang-roberts.ts";
import type { Mutant } from "../../src/shared/mutant.ts";

export const mutants = (
  options: Options,
): Readonly<Record<string, Mutant<ReturnType<typeof changRoberts>>>> => ({
  "everything is passed on": {
    protocol: changRoberts(options, () => true),
    killedBy: "only the greatest is the leader",
  },
  "nothing is passed on": {
    protocol: changRoberts(options, () => false),
    killedBy: "there is a leader",
  },
});
