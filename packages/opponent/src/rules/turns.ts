/** What the turns of a play do to a run, and how long the run goes on after them. */
import type { PlainTurn } from "@lightcone/contract/moves";
import type { Execution, Value } from "@lightcone/simulation";
import { endOf, isCut, medianDelay, throwingEvent } from "@lightcone/simulation/parts";
import { struckBy } from "./messages.ts";

export type Edit = PlainTurn["edits"][number]["edit"];

/** Of two faults on one message, the later one holds. */
export function selectHeldEdits<One extends { readonly edit: Edit }>(
  turns: readonly { readonly edits: readonly One[] }[],
): One[] {
  const all = turns.flatMap(({ edits }) => edits);
  const targets = all.map(({ edit }) =>
    "nth" in edit ? JSON.stringify([edit.from, edit.to, edit.nth]) : edit,
  );
  return all.filter(
    ({ edit }, place) => edit.kind !== "until" && targets.lastIndexOf(targets[place]!) === place,
  );
}

/** A button with several operations sends them in turn. */
export function chooseOperation(
  client: string,
  operations: readonly Value[],
  earlier: PlainTurn["edits"],
): Value {
  const texts = operations.map((operation) => JSON.stringify(operation));
  const uses = earlier.filter(
    ({ edit }) =>
      edit.kind === "request" &&
      edit.line.client === client &&
      texts.includes(JSON.stringify(edit.line.operation)),
  );
  return operations[uses.length % operations.length] ?? null;
}

/** A play is "unjudged" if the goal's own code has failed, or if the run was too long to be read to its end. */
export type Ending = "won" | "threw" | "unjudged";

/** Null if the game can go on. */
export function findEnding(original: Execution, changed: Execution, mayWin = true): Ending | null {
  const judged = changed.appearance?.goal;
  if (judged?.reached && mayWin) return "won";
  if (throwingEvent(changed) !== undefined) return "threw";
  const hasGoal = original.appearance?.goal !== undefined;
  return hasGoal && (judged === undefined || isCut(changed)) ? "unjudged" : null;
}

/** The consequences of a fault come only after this time. A message may be struck before it is sent. */
export function endOfFault(execution: Execution, micros: number, edit: Edit): number {
  const length = edit.kind === "pause" || edit.kind === "delay" ? edit.forMs * 1_000 : 0;
  if (!("nth" in edit)) return micros + length;
  return Math.max(micros, struckBy(execution, edit)?.sentAt ?? 0) + length;
}

const SECOND = 1_000_000;

/** A run whose end is judged gets this many times the usual length to settle. */
const TO_SETTLE = 4;

/** How long a run goes on after a move, in microseconds. */
export function measureHorizon(original: Execution, changed = original): number {
  const { horizonMs, isJudgedAtEnd } = original.appearance?.goal ?? {};
  if (horizonMs !== undefined) return horizonMs * 1_000;
  return measureUsualLength(original, changed) * (isJudgedAtEnd ? TO_SETTLE : 1);
}

/** A run that waits for the reader's moves has no length of its own. */
function measureUsualLength(original: Execution, changed: Execution): number {
  // A message that a cut holds back has a huge delay, which says nothing about the pace of the run.
  const longest = 10 * (medianDelay(original) || SECOND / 10);
  const delay = medianDelay(changed);
  const typical = delay === null ? null : Math.min(delay, longest);
  if (original.envelopes.length === 0) return Math.max(SECOND, 20 * (typical ?? 0), original.endedAt);
  return Math.max(20 * (typical ?? 5_000), endOf(original) - original.events[0]!.at, 1_000);
}
