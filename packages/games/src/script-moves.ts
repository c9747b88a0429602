/** The entries of `goal.solution`, and how the page puts them into words. */
import { inOneLanguage } from "@lightcone/base";
import { duration } from "@lightcone/diagrams/executions";
import { notation, translatedMessage, translatedName, type Turn } from "@lightcone/diagrams/game";
import { numbered, type Staging } from "@lightcone/diagrams/scene";
import type { PlayStep } from "@lightcone/simulation";

/** The parts of an entry such as "Crash A @sent Copy @nth 2". It has at most one of `sent`, `received` and `atMs`. */
export type TimedMove = {
  readonly move: string;
  readonly sent?: string;
  readonly received?: string;
  readonly atMs?: number;
  /** Which of the run's messages with the name in `sent`, `received` or else `move` is meant, from 1. */
  readonly nth?: number;
};

/** This is as frozen as the names in `notation.ts`. */
const entryPattern = /^(.*?)(?: @sent (.+?)| @received (.+?)| @(\d+(?:\.\d+)?) ?ms)?(?: @nth ([1-9]\d*))?$/s;

export function parseMove(entry: string, { execution }: Staging): TimedMove {
  // The name of a button may itself look like a move with a moment.
  if (execution.appearance?.moves?.some(({ name }) => name === entry)) return { move: entry };
  const [, move = "", sent, received, atMs, nth] = entryPattern.exec(entry)!;
  return {
    move,
    ...(sent && { sent }),
    ...(received && { received }),
    ...(atMs && { atMs: Number(atMs) }),
    ...(nth && { nth: Number(nth) }),
  };
}

/** 1 for "Next", -1 for "Back", and 0 for a move. */
export function parseStepOffset(entry: string): number {
  if (entry === notation.next) return 1;
  if (entry === notation.back) return -1;
  return 0;
}

/** `distance` is the sum of the "Next" and "Back" before the move. */
type ScriptMove = TimedMove & { readonly distance: number };

export function parseScript(steps: readonly PlayStep[], staging: Staging): ScriptMove[] {
  const moves: ScriptMove[] = [];
  let distance = 0;
  for (const entry of steps.filter((step) => typeof step === "string")) {
    const offset = parseStepOffset(entry);
    distance += offset;
    if (offset !== 0) continue;
    moves.push({ ...parseMove(entry, staging), distance });
    distance = 0;
  }
  return moves;
}

/** One text for each move, with its moment, in the labels of the scene. The turns of the play add lengths. */
export function describeMoves(
  steps: readonly PlayStep[],
  staging: Staging,
  turns: readonly Turn[] = [],
): string[] {
  const { execution, t } = staging;
  // The length of a button's fault is the author's choice, and not the opponent's.
  const chosen = turns.filter(({ name }) => !execution.appearance?.moves?.some((move) => move.name === name));
  return parseScript(steps, staging).map((timed, index, all) =>
    inOneLanguage(() => {
      const { move, distance } = timed;
      const label = translatedName(staging, move, turns) ?? move;
      const timing = { previousMs: all[index - 1]?.atMs, forMs: findDuration(timed, chosen) };
      const text = describeMove(staging, label, timed, timing);
      const times = Math.abs(distance) > 1 ? ` ×${Math.abs(distance)}` : "";
      return distance === 0 ? text : t(distance > 0 ? "afterNext" : "afterBack", { times, move: text });
    }),
  );
}

function findDuration({ move, atMs }: TimedMove, turns: readonly Turn[]): number | undefined {
  const edits = turns.find(({ name, now }) => name === move && now.micros / 1_000 === atMs)?.edits;
  const edit = edits?.length === 1 ? edits[0]!.edit : undefined;
  return edit?.kind === "pause" || edit?.kind === "delay" ? edit.forMs : undefined;
}

/** The opponent puts microseconds between its moves and other events, only to order them. */
const NEGLIGIBLE_MS = 0.01;

type Timing = { readonly previousMs: number | undefined; readonly forMs: number | undefined };

function describeMove(
  staging: Staging,
  label: string,
  { sent, received, atMs, nth = 1 }: TimedMove,
  { previousMs, forMs }: Timing,
): string {
  const { t } = staging;
  const describeNthMessage = (name: string) => numbered(translatedMessage(staging, name), nth, t);
  if (sent !== undefined) return t("afterSent", { move: label, message: describeNthMessage(sent) });
  if (received !== undefined)
    return t("afterArrival", { move: label, message: describeNthMessage(received) });
  const move = numbered(label, nth, t);
  if (atMs === undefined) return move;
  const name = forMs === undefined ? move : t("lasting", { move, time: duration(forMs * 1_000) });
  if (Math.abs(atMs - (previousMs ?? 0)) < NEGLIGIBLE_MS)
    return t(previousMs === undefined ? "atStart" : "rightAfter", { move: name });
  return t("atTime", { move: name, time: duration(atMs * 1_000) });
}
