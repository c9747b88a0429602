/** The sequence diagram of a run for a frame, with as much detail as fits. */
import { once } from "@lightcone/base";
import { isCut } from "../../space-time/end-of-run.ts";
import type { Staging } from "../staging.ts";
import { actorsOf, columnsOf, hasRoom } from "./columns.ts";
import { causesOnly, type Excerpt, isFold, wholeRun } from "./excerpt.ts";
import { type Diagram, layOutRows } from "./layout.ts";
import { type Row, rowsOf } from "./rows.ts";

/** More events would take too long to fold, and more beats could not fit any frame. */
const MOST = { events: 10_000, beats: 120, actors: 8 };

/** The height of the note about omitted messages. */
const NOTE = 14;

export type Sequence = Diagram & Pick<Excerpt, "omitted">;

type Script = { readonly rows: readonly Row[]; readonly actors: readonly number[]; readonly omitted: number };

/** The versions of a run that can be drawn, the most complete first. */
const scriptsOf = once((staging: Staging): Script[] => {
  const { execution, focus } = staging;
  if (execution.events.length > MOST.events || (focus === null && isCut(execution))) return [];
  return [wholeRun(staging), ...(focus === null ? [] : [causesOnly(staging, focus)])].flatMap((excerpt) => {
    const drawing = excerpt.beats.filter(
      (item) => isFold(item) || item.arrival !== null || item.sent.length > 0,
    );
    if (drawing.length > MOST.beats) return [];
    const rows = rowsOf(staging, excerpt);
    const actors = actorsOf(staging, rows);
    const fits = rows.length <= MOST.beats && actors.length > 0 && actors.length <= MOST.actors;
    return fits ? { rows, actors, omitted: excerpt.omitted } : [];
  });
});

export const hasArrows = (staging: Staging): boolean =>
  scriptsOf(staging).some(({ rows }) => rows.some(({ kind }) => kind === "arrows" || kind === "departure"));

const known = once((_: Staging) => new Map<string, Sequence | null>());

/** A diagram gets large text and air only up to a height. Large text also needs a wide frame. */
const DENSITIES = [
  { size: "plain", air: 3, upTo: 420, leastGap: 140 },
  { size: "small", air: 2, upTo: 440, leastGap: 0 },
  { size: "small", air: 0, upTo: Infinity, leastGap: 0 },
] as const;

/** The fullest diagram within a height, or else the lowest one. Null if the run has too many events or actors. */
export function sequenceOf(staging: Staging, width: number, most: number): Sequence | null {
  const key = `${width} ${most}`;
  if (!known(staging).has(key)) known(staging).set(key, bestSequence(staging, width, most));
  return known(staging).get(key)!;
}

function bestSequence(staging: Staging, width: number, most: number): Sequence | null {
  let lowest: Sequence | null = null;
  for (const { rows, actors, omitted } of scriptsOf(staging)) {
    const columns = columnsOf(staging, actors, width);
    if (!hasRoom(columns)) continue;
    for (const { upTo, leastGap, ...density } of DENSITIES) {
      if (columns.gap < leastGap || (leastGap > 0 && columns.left === 0)) continue;
      const diagram = layOutRows(staging, rows, columns, density);
      lowest = { ...diagram, omitted, height: diagram.height + (omitted > 0 ? NOTE : 0) };
      if (lowest.height <= Math.min(most, upTo)) return lowest;
    }
  }
  return lowest;
}
