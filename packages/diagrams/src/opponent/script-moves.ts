/** The notation of `goal.solution`, and how the page puts it into words. */
import type { PlayStep } from "@lightcone/simulation";

export type ScriptMove = Exclude<PlayStep, { readonly set: unknown }>;
export type TimedMove = Exclude<ScriptMove, string>;
export type Script = readonly ScriptMove[];

export const withoutInputs = (steps: readonly PlayStep[]): Script =>
  steps.filter((step) => typeof step === "string" || "move" in step);

/** One text for each move, with its moment. */
export function describeMoves(steps: readonly PlayStep[]): string[] {
  const texts: string[] = [];
  let distance = 0;
  for (const move of withoutInputs(steps)) {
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

export function describeMove(entry: ScriptMove): string {
  if (typeof entry === "string") return entry;
  const { move, sent, received, atMs, nth = 1 } = entry;
  const which = nth === 1 ? "" : ` (number ${nth})`;
  if (sent !== undefined) return `${move}, just after ${sent}${which} is sent`;
  if (received !== undefined) return `${move}, just after ${received}${which} arrives`;
  if (atMs === undefined) return move + which;
  return `${move}${which}, at ${atMs === 0 ? "the start" : `${atMs} ms`}`;
}
