/** Passes a question about a game to the opponent, whose code the page sends only along with such a question. */
import { type Meter, Mistake, Run } from "@lightcone/simulation";
import type { Module } from "./bind-to-meter.ts";
import { comparedRuns } from "./find-run.ts";

type AnswerAttack = (runs: readonly Run[], question: unknown, meter: Meter) => object | null;

export const isForOpponent = (question: unknown): boolean =>
  (question as { kind?: unknown } | null)?.kind === "attack";

export function askOpponent(
  value: unknown,
  question: unknown,
  meter: Meter,
  opponent: Module | undefined,
): { readonly type: string; readonly data: unknown } | null {
  if (opponent === undefined) throw new Mistake("The code of the opponent is not loaded. Reload the page.");
  const runs = value instanceof Run ? [value as Run] : comparedRuns(value)?.map(([, run]) => run);
  if (runs === undefined) throw new Mistake("This picture cannot run again. Show the result of simulate.");
  const data = (opponent["answerAttack"] as AnswerAttack)(runs, question, meter);
  return data && { type: "attack", data };
}
