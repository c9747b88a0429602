/** The look-aside cache with one rule broken, and the property that detects it. */
import { freshness, lookAside } from "../../src/look-aside/look-aside.ts";
import type { Options } from "../../src/look-aside/messages.ts";
import type { Mutant } from "../../src/shared/mutant.ts";

export function mutants(
  options: Partial<Options> = {},
): Readonly<Record<string, Mutant<ReturnType<typeof lookAside>>>> {
  const mutant = (broken: Partial<Options>) => ({
    protocol: lookAside({ ...options, ...broken }),
    killedBy: freshness,
  });
  return {
    "the cache accepts a set with any token": mutant({ leases: "none" }),
    "a writer deletes the key before it updates the database": mutant({ onWrite: "delete, then update" }),
    "a writer replaces the cached value": mutant({ onWrite: "update, then replace" }),
  };
}
