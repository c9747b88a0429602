/** Simulates the turns of a play. */
import type { PlainTurn } from "@lightcone/contract/moves";
import { type Execution, executionOf, fork, type Meter, Mistake, type Run } from "@lightcone/simulation";
import { type StoredAction, untilException } from "@lightcone/simulation/parts";
import { type Ending, findEnding, selectHeldEdits } from "../rules/turns.ts";
import { RUN_LIMITS } from "../run-limits.ts";

/** A button, or one kind of fault that the goal allows. */
export type OpponentMove = {
  /** Only a button has one. */
  readonly name?: string;
  readonly actions: readonly StoredAction[];
  /** A long delay takes only the lengths that exceed this one, and that of the menus. */
  readonly aboveMs?: number;
};

/** With the move that the search has made in it, if any. */
export type OpponentTurn = PlainTurn & { readonly move?: OpponentMove };

export type Play = {
  readonly turns: readonly OpponentTurn[];
  readonly execution: Execution;
  readonly ending: Ending | null;
  /** The message of the exception that has ended the run. */
  readonly thrown: string | undefined;
};

export type Simulator = {
  /** The run without a move. */
  readonly start: Play;
  after(turns: readonly OpponentTurn[]): Play;
};

/** A meter that may also want to see each run of a game. */
export type Observer = Meter & { readonly onRun?: ((run: Run) => void) | undefined };

export function createSimulator(run: Run, meter?: Observer): Simulator {
  const original = exportExecution(run);
  const start = { turns: [], execution: original, ending: findEnding(original, original), thrown: undefined };
  return {
    start,
    after(turns) {
      if (turns.length === 0) return start;
      const changed = applyTurns(run, turns, meter);
      meter?.onRun?.(changed);
      const execution = exportExecution(changed);
      return { turns, execution, ending: findEnding(original, execution), thrown: getErrorMessage(changed) };
    },
  };
}

export function applyTurns(run: Run, turns: readonly PlainTurn[], meter?: Meter): Run {
  if (turns.length === 0) return run;
  const end = { kind: "until", timeMs: Math.ceil(turns.at(-1)!.until / 1_000) } as const;
  const edits = [end, ...selectHeldEdits(turns).map(({ edit }) => edit)];
  return untilException(() => fork(run, { at: 0, edits }, meter));
}

/** As much of a run as a page gets. */
export const exportExecution = (run: Run): Execution =>
  executionOf(run, { limit: RUN_LIMITS.events, size: RUN_LIMITS.characters });

/** The message of the exception that has ended a run. */
export function getErrorMessage({ exception }: Run): string | undefined {
  return exception?.error instanceof Mistake ? exception.error.message : exception?.text;
}

export const createWaitingTurn = (until: number): OpponentTurn => ({ now: { micros: 0 }, edits: [], until });

/** The work of a run, in events. Its verdict costs about as much as 30 more. */
export const measureRun = (events: number): number => 30 + events;
