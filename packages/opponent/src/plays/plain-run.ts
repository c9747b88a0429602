/** Judges the run without a move. If it is stuck, the verdict is known, and each further run would take long to say the same. */
import type { Execution } from "@lightcone/simulation";
import { isCut } from "@lightcone/simulation/parts";
import { listFailedChecks } from "./judge-play.ts";
import { createWaitingTurn, type Play, type Simulator } from "./play.ts";
import { listPendingEvents } from "./settle.ts";

/** A run that has this many events by the end that its author chose, and still goes on, is taken for an endless loop. */
const ENDLESS_EVENTS = 10_000;

/** The beginning of an endless run that is judged and shown, in events. */
const BEGINNING_EVENTS = 1_000;

export const isEndless = (execution: Execution): boolean =>
  isCut(execution) || (execution.total >= ENDLESS_EVENTS && listPendingEvents(execution).length > 0);

/** The checks can name the harm of a loop that makes a run too large for them. Null if they find none in its beginning. */
export function findFailingBeginning(simulator: Simulator, { execution }: Play): Play | null {
  const until = execution.events[BEGINNING_EVENTS]?.at;
  if (!isCut(execution) || !until) return null;
  const beginning = simulator.after([createWaitingTurn(until)]);
  return !isCut(beginning.execution) && listFailedChecks(beginning).length > 0 ? beginning : null;
}
