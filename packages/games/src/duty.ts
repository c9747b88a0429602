/** Code that does nothing breaks no rule. In a round with a proof, the goal's duty says what it must do all the same. */
import type { Turn } from "@lightcone/diagrams/game";
import type { Observer } from "@lightcone/opponent/plays/play";
import type { Goal, Run } from "@lightcone/simulation";
import { outcomeOf } from "./rules/position.ts";
import { createGame } from "./game.ts";
import { followScript } from "./script.ts";

export type DutyFailure = {
  readonly duty: string;
  readonly turns: readonly Turn[];
  readonly script: readonly string[];
};

export function getDuty({ protocol }: Run): Goal<unknown>["duty"] {
  const goal = protocol.picture?.goal;
  return typeof goal === "object" && goal.repair?.proof !== undefined ? goal.duty : undefined;
}

/** `check` refuses such a goal. A run only ignores the duty, because a reader's saved edit may have one. */
export function hasStrayDuty(run: Run): boolean {
  const goal = run.protocol.picture?.goal;
  return typeof goal === "object" && goal.duty !== getDuty(run);
}

/** The play after which the code has not done its duty; null if it has, or if the goal names none. */
export function checkDuty(run: Run, meter?: Observer): DutyFailure | null {
  const duty = getDuty(run);
  if (duty === undefined) return null;
  const { text, play = [], atEnd } = duty;
  const { position, script, problem } = followScript(createGame(run, meter), play);
  const { turns } = position;
  const dutyGame = createGame(run.drawn({ goal: { text, atEnd } }), meter);
  const judged = dutyGame.after(turns);
  if (problem === null && outcomeOf(judged) === "won") return null;
  return { duty: text, turns, script };
}
