/** What a reader has done to a run. */
import type { Turn } from "@lightcone/contract";
import { effectOf, movesIn } from "@lightcone/contract/moves";
import type { Staging } from "../staging.ts";

export type { Turn };

export type Change = {
  readonly original: Staging;
  readonly turns: readonly Turn[];
  /** The number of events that both runs share. */
  readonly common: number;
  /** The error of a handler that ended the changed run. */
  readonly thrown?: string | undefined;
  /** Whether the run has faults that its game does not allow, such as those added under Inspect. */
  readonly isOutsideRules?: boolean | undefined;
};

/** The time from which the run differs from the original. */
export const firstChange = ({ original, turns }: Change): number =>
  Math.min(original.execution.endedAt, ...movesIn(turns).map(effectOf));
