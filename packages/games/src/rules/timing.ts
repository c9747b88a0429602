/** When a move takes effect, and how long the run goes on after it. Nothing here depends on an animation or a real clock. */
import { effectOf, movesIn } from "@lightcone/contract/moves";
import { endOfFault, measureHorizon } from "@lightcone/opponent/rules/turns";
import type { Execution } from "@lightcone/simulation";
import { keepsPast } from "@lightcone/simulation/parts";
import { countdownsAt, type Instant, spanOf } from "@lightcone/diagrams/scene";
import type { Turn } from "@lightcone/contract";
import { goalOf, type Position } from "./position.ts";

/**
 * The step at which the next move takes effect, unless the reader has chosen another: the first step at the start of a game,
 * and after a move the last one, when its consequences are over.
 */
export const restingStep = ({ turns, story }: Position): number =>
  turns.length === 0 ? 0 : story.steps.length - 1;

/** The first step that is not before the reader's last move. */
export function firstOpenStep(position: Position): number {
  const moves = movesIn(position.turns).length;
  const first = position.story.steps.findIndex(
    (step) => movesIn(turnsBefore(position, step)).length === moves,
  );
  return first === -1 ? restingStep(position) : first;
}

/** The turns that have taken effect by an instant. */
export function turnsBefore({ turns, staging }: Position, { micros }: Instant): readonly Turn[] {
  const isAtEnd = micros >= spanOf(staging.layout).end;
  return isAtEnd ? turns : turns.filter((turn) => effectOf(turn) <= micros);
}

/** The turns after one more. It replaces those that came later, whose events may no longer exist. */
export function turnsAfter(position: Position, { name, now, edits }: Omit<Turn, "until">): Turn[] {
  const { execution, layout } = position.staging;
  // A run that is to go on reaches at least its next timer.
  const wait = edits.length === 0 ? (countdownsAt(layout, now)[0]?.left ?? 0) : 0;
  const over = Math.max(
    now.micros + wait,
    ...edits.map(({ edit }) => endOfFault(execution, now.micros, edit)),
  );
  const earlier = turnsBefore(position, now);
  // An earlier fault, such as a long pause, keeps the time that it was given for its consequences.
  const until = Math.max(spanOf(layout).end, over + horizonOf(position), earlier.at(-1)?.until ?? 0);
  return [...earlier, { name, now, edits, until }];
}

/** A goal counts only within its model. Other scenes give up an assumption that forbids a fault. */
export const keepsModel = (position: Position): boolean => goalOf(position) !== undefined;

/** Why the run that a move at this instant has produced cannot be accepted; null if it can. */
export const objectionTo = (
  { execution, original }: Position,
  now: Instant,
  changed: Execution,
): string | null => (keepsPast(execution, changed, now) ? null : original.t("altersPast"));

/** How long a run goes on after a move, in microseconds. */
export const horizonOf = ({ original, execution }: Position): number =>
  measureHorizon(original.execution, execution);
