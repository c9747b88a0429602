/** A run after some moves of the reader, and its outcome. */
import { movesIn } from "@lightcone/contract/moves";
import type { Execution } from "@lightcone/simulation";
import type { StoredGoal } from "@lightcone/simulation/parts";
import { type Change, endingAt, type Story } from "@lightcone/diagrams/game";
import type { ForkEdit, Turn } from "@lightcone/contract";
import { restaged, type Staging, storyOf } from "@lightcone/diagrams/scene";
import { type Ending, findEnding, selectHeldEdits } from "@lightcone/opponent/rules/turns";

export type Position = Change & {
  readonly execution: Execution;
  /** These two are computed when they are first read, because a search only judges most positions. */
  readonly staging: Staging;
  readonly story: Story;
};

/** What the simulator has made of the edits of some turns. */
export type Played = Partial<Pick<Change, "common" | "thrown" | "isOutsideRules">> & {
  readonly execution: Execution;
};

export function positionOf(original: Staging, turns: readonly Turn[], played: Played): Position {
  const { execution, common = Infinity, thrown, isOutsideRules } = played;
  const change = { original, turns, common, thrown, isOutsideRules };
  let staging = turns.length === 0 ? original : undefined;
  let story: Story | undefined;
  return {
    ...change,
    execution,
    get staging() {
      return (staging ??= restaged(original, execution));
    },
    get story() {
      return (story ??= storyOf(this.staging, { change: turns.length === 0 ? null : change }));
    },
  };
}

export const startOf = (original: Staging): Position =>
  positionOf(original, [], { execution: original.execution });

export const goalOf = ({ original }: Pick<Position, "original">): StoredGoal | undefined =>
  original.execution.appearance?.goal;

export const movesLeft = (position: Position): number =>
  (goalOf(position)?.moves ?? Infinity) - movesIn(position.turns).length;

export type Outcome = Ending | "out of moves" | "open";

export function outcomeOf(position: Position): Outcome {
  const { original, execution, isOutsideRules } = position;
  const ending = findEnding(original.execution, execution, !isOutsideRules);
  return ending ?? (movesLeft(position) > 0 && !isOutsideRules ? "open" : "out of moves");
}

/** The edits that give the run of these turns. */
export const editsOf = (turns: readonly Turn[]): ForkEdit[] =>
  turns.length === 0 ? [] : endingAt(selectHeldEdits(turns), turns.at(-1)!.until);
