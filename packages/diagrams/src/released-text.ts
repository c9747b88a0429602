/** Reads the facts that released recordings and games hold only as text. New data has fields instead, so add nothing here. */
import type { StoredGoal } from "@lightcone/simulation/parts";

/** Released solutions may shorten any name, even that of an author's button: "Lose Copy" for "Lose Copy from A to B". */
export const withoutNodes = (name: string): string => name.replace(/^(.*) (?:from|between) .*$/, "$1");

const deadEnd = / Start again\.$/;

/** Released games mark a dead end by the last sentence of `missed`. */
export function withDeadEnd(goal: StoredGoal): StoredGoal {
  const { missed = "", isDeadEnd } = goal;
  if (isDeadEnd !== undefined || !deadEnd.test(missed)) return goal;
  return { ...goal, missed: missed.replace(deadEnd, ""), isDeadEnd: true };
}
