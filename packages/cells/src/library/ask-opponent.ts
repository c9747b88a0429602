/** Passes a question about a game to the opponent, whose code the page sends only along with such a question. */
import type { Answer, GameQuestion, Question } from "@lightcone/contract";
import type { answerQuestion } from "@lightcone/games";
import { type Meter, Mistake, Run } from "@lightcone/simulation";
import { getComparedRuns } from "./find-run.ts";

export type Opponent = { readonly answerQuestion: typeof answerQuestion };

const isAboutGame: Record<Question["kind"], boolean> & Record<GameQuestion["kind"], true> = {
  fork: false,
  seeds: false,
  open: false,
  attack: true,
  replay: true,
  review: true,
  cases: true,
  endlessTimers: true,
};

export const isForOpponent = (question: Question): question is GameQuestion => isAboutGame[question.kind];

export function askOpponent(
  value: unknown,
  question: GameQuestion,
  meter: Meter,
  opponent: Opponent | undefined,
): Answer | null {
  if (opponent === undefined) throw new Mistake("The code of the opponent is not loaded. Reload the page.");
  const runs = value instanceof Run ? [value as Run] : getComparedRuns(value)?.map(([, run]) => run);
  if (runs === undefined) throw new Mistake("This picture cannot run again. Show the result of simulate.");
  const played = runs.length > 1 ? runs.map(withOnlyPauses) : runs;
  return opponent.answerQuestion(played, question, meter);
}

/** The page shows no buttons for runs side by side, except that a pause is in its node's menu. The opponent has the same moves. */
function withOnlyPauses(run: Run): Run {
  if (run.protocol.picture?.moves === undefined) return run;
  const moves = Object.entries(run.protocol.picture.moves);
  return run.drawn({ moves: Object.fromEntries(moves.filter(([, move]) => "pause" in move)) });
}
