/** The notation of `goal.solution`, and how the page puts it into words. */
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

const notation = /^(.*?)(?: @sent (.+?)| @received (.+?)| @(\d+(?:\.\d+)?) ?ms)?(?: @nth ([1-9]\d*))?$/s;

export function parseMove(entry: string): TimedMove {
  const [, move = "", sent, received, atMs, nth] = notation.exec(entry)!;
  return {
    move,
    ...(sent && { sent }),
    ...(received && { received }),
    ...(atMs && { atMs: Number(atMs) }),
    ...(nth && { nth: Number(nth) }),
  };
}

/** One text for each move, with its moment. */
export function describeMoves(steps: readonly PlayStep[]): string[] {
  const texts: string[] = [];
  let distance = 0;
  for (const move of steps.filter((step) => typeof step === "string")) {
    if (move === "Next" || move === "Back") {
      distance += move === "Next" ? 1 : -1;
      continue;
    }
    const text = describeMove(move);
    const times = Math.abs(distance) > 1 ? ` ×${Math.abs(distance)}` : "";
    texts.push(distance === 0 ? text : `${distance > 0 ? "Next" : "Back"}${times}, then ${text}`);
    distance = 0;
  }
  return texts;
}

function describeMove(entry: string): string {
  const { move, sent, received, atMs, nth = 1 } = parseMove(entry);
  const which = nth === 1 ? "" : ` (number ${nth})`;
  if (sent !== undefined) return `${move}, just after ${sent}${which} is sent`;
  if (received !== undefined) return `${move}, just after ${received}${which} arrives`;
  if (atMs === undefined) return move + which;
  return `${move}${which}, at ${atMs === 0 ? "the start" : `${atMs} ms`}`;
}
