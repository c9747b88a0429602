/** Passes a question about a game to the opponent, whose code the page sends only along with such a question. */
import { type Meter, Mistake, Run } from "@lightcone/simulation";
import type { Module } from "./bind-to-meter.ts";
import { getComparedRuns } from "./find-run.ts";

type Answer = (runs: readonly Run[], question: unknown, meter: Meter) => object | null;

/** The opponent's function for each kind of question. The page asks for attacks and replays, and `check` for the rest too. */
const answerers: Readonly<Record<string, string>> = {
  attack: "answerAttack",
  cases: "answerCases",
  endlessTimers: "answerEndlessTimers",
  replay: "answerReplay",
  review: "answerReview",
};

const kindOf = (question: unknown) => String((question as { kind?: unknown } | null)?.kind);

export const isForOpponent = (question: unknown): boolean => Object.hasOwn(answerers, kindOf(question));

export function askOpponent(
  value: unknown,
  question: unknown,
  meter: Meter,
  opponent: Module | undefined,
): { readonly type: string; readonly data: unknown } | null {
  if (opponent === undefined) throw new Mistake("The code of the opponent is not loaded. Reload the page.");
  const runs = value instanceof Run ? [value as Run] : getComparedRuns(value)?.map(([, run]) => run);
  if (runs === undefined) throw new Mistake("This picture cannot run again. Show the result of simulate.");
  const played = runs.length > 1 ? runs.map(withOnlyPauses) : runs;
  const type = kindOf(question);
  const data = (opponent[answerers[type]!] as Answer)(played, question, meter);
  return data && { type, data };
}

/** The page shows no buttons for runs side by side, except that a pause is in its node's menu. The opponent has the same moves. */
function withOnlyPauses(run: Run): Run {
  if (run.protocol.picture?.moves === undefined) return run;
  const moves = Object.entries(run.protocol.picture.moves);
  return run.drawn({ moves: Object.fromEntries(moves.filter(([, move]) => "pause" in move)) });
}
