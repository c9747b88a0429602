/** Code that does nothing breaks no rule. A goal's duty says what it must do all the same. */
import { outcomeOf, type Turn } from "@lightcone/diagrams/game";
import type { Goal, Run } from "@lightcone/simulation";
import { follow } from "./script.ts";
import { type Observer, tableFor } from "./table.ts";

export type Neglect = {
  readonly duty: string;
  readonly turns: readonly Turn[];
  readonly script: readonly string[];
};

export function dutyOf({ protocol }: Run): Goal<unknown>["duty"] {
  const goal = protocol.picture?.goal;
  return typeof goal === "object" ? goal.duty : undefined;
}

/** The play after which the code has not done its duty; null if it has, or if the goal names none. */
export function neglectOf(run: Run, meter?: Observer): Neglect | null {
  const duty = dutyOf(run);
  if (duty === undefined) return null;
  const { text, play = [], atEnd } = duty;
  const { position, script, problem } = follow(tableFor(run, meter), play);
  const { turns } = position;
  const judged = tableFor(run.drawn({ goal: { text, atEnd } }), meter).after(turns);
  return problem === null && outcomeOf(judged) === "won" ? null : { duty: text, turns, script };
}
