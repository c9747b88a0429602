/** Makes a position of faults that come without their turns: saved ones, and those added under Inspect. */
import { isTargetOf, struckBy } from "@lightcone/opponent/rules/messages";
import type { Execution } from "@lightcone/simulation";
import { isBetween } from "@lightcone/simulation/parts";
import type { ForkEdit, Turn } from "@lightcone/contract";
import { counts, notation } from "@lightcone/diagrams/game";
import { messageType, type Staging } from "@lightcone/diagrams/scene";
import { goalOf, type Played, type Position, positionOf } from "./position.ts";

/** `without` are the assumptions that the faults give up. */
type Faults = { readonly edits: readonly ForkEdit[]; readonly without: readonly string[] };

export function resumed(original: Staging, { edits, without }: Faults, played: Played): Position {
  const { execution } = played;
  const end = edits.map(({ edit }) => edit).find((edit) => edit.kind === "until");
  const until = end === undefined ? execution.endedAt : end.timeMs * 1_000;
  const faults = edits.filter(({ edit }) => edit.kind !== "until");
  // The edits of one move have the same time.
  const moves = Map.groupBy(faults, (one) => {
    const cause = findCrashBehind(one, faults) ?? one;
    return "nth" in cause.edit ? cause : instantOf(execution, cause).micros;
  });
  const turns = [...moves.values()].map((own): Turn => ({
    name: own.map(({ words }) => words).join("; "),
    now: instantOf(execution, findCrashBehind(own[0]!, own) ?? own[0]!),
    edits: own,
    until,
  }));
  if (turns.length === 0)
    turns.push({ name: notation.keepRunning, now: { micros: 0, event: 0 }, edits: [], until });
  const goal = goalOf({ original });
  const isFair =
    end !== undefined &&
    without.length === 0 &&
    moves.size <= (goal?.moves ?? Infinity) &&
    faults.every((fault) => isOffered(original, execution, findCrashBehind(fault, faults) ?? fault));
  return positionOf(original, turns, { ...played, isOutsideRules: goal !== undefined && !isFair });
}

/** The crash with which the opponent has lost a call. Both edits were added after the same event. */
function findCrashBehind({ at, edit }: ForkEdit, faults: readonly ForkEdit[]): ForkEdit | undefined {
  if (edit.kind !== "drop" || !edit.withCrash) return undefined;
  return faults.find((one) => one.at === at && one.edit.kind === "crash" && one.edit.node === edit.from);
}

/** A fault on a message has the time of the event after which it was added. */
function instantOf({ events, skipped = 0 }: Execution, { at, edit }: ForkEdit): Turn["now"] {
  const event = Math.max(0, Math.min(at - skipped, events.length - 1));
  const on = edit.kind === "request" ? edit.line : "on" in edit ? edit.on : {};
  return { event, micros: "atMs" in on ? Math.round(Number(on.atMs) * 1_000) - 1 : events[event]!.at };
}

/** Whether a button or a menu of the game has such a fault. Those of Inspect on nodes follow an event, and have no time. */
function isOffered(original: Staging, execution: Execution, { edit }: ForkEdit): boolean {
  if (!("nth" in edit)) return !("on" in edit) || "atMs" in edit.on;
  if (edit.kind !== "drop" && edit.kind !== "delay") return false;
  const kind = edit.kind === "drop" ? "lose" : "delay";
  const struck = struckBy(execution, edit);
  if (struck === undefined) return true;
  const type = messageType(execution.messages[struck.message]!);
  const actions = original.execution.appearance?.moves?.flatMap((move) => move.actions) ?? [];
  return (
    (counts(original, kind, type) && isBetween(execution, struck, goalOf({ original })?.faults?.between)) ||
    actions.some((action) => action.kind === kind && isTargetOf(execution, struck, action))
  );
}
