/** RGA with one rule broken, and the property that detects it. */
import { keepsIds, type Options, rga, sameOrder } from "../../src/rga/rga.ts";
import { standardRules } from "../../src/rga/sequence.ts";
import type { Mutant } from "../../src/shared/mutant.ts";

export function mutants(options: Options = {}): Readonly<Record<string, Mutant<ReturnType<typeof rga>>>> {
  const mutant = (killedBy: string, broken: Partial<typeof standardRules>) => ({
    protocol: rga(options, { ...standardRules, ...broken }),
    killedBy,
  });
  return {
    "an insert does not skip newer characters": mutant(sameOrder, {
      insert: (items, item) => items.toSpliced(items.findIndex(({ id }) => id === item.after) + 1, 0, item),
    }),
    "an operation does not wait for the character that it refers to": mutant(sameOrder, {
      isReady: () => true,
    }),
    "a delete leaves no tombstone": mutant(keepsIds, {
      remove: (items, id) => items.filter((item) => item.id !== id),
    }),
  };
}
