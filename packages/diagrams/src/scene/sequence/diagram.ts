/** The sequence diagram of a run for a frame, with as much detail as fits. */
import { once } from "@lightcone/base";
import { isCut } from "@lightcone/simulation/parts";
import type { Staging } from "../staging.ts";
import { actorsOf, columnsOf, hasRoom } from "./columns.ts";
import { causesOnly, type Excerpt, isFold, wholeRun } from "./excerpt.ts";
import { type Diagram, layOutRows } from "./layout.ts";
import { rowsOf } from "./rows.ts";
import type { RunRows } from "./shared-rows.ts";

/** More events would take too long to fold, and more beats could not fit any frame. */
const MOST = { events: 10_000, beats: 120, actors: 8 };

/** The height of the note about omitted messages. */
const NOTE = 14;

export type Sequence = Diagram & Pick<Excerpt, "omitted">;

type Script = RunRows & Pick<Excerpt, "omitted">;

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
    const actors = actorsOf([{ staging, rows }]);
    const fits = rows.length <= MOST.beats && actors.length > 0 && actors.length <= MOST.actors;
    return fits ? { staging, rows, omitted: excerpt.omitted } : [];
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

/** A script with the actors of its columns, and the runs whose rows are aligned with its own. It is one of them. */
type Plan = { readonly own: Script; readonly actors: readonly string[]; readonly runs: readonly Script[] };

/** The ways to draw a run, the best first. If room is short, compared runs give up their common heights, and then their columns. */
function plansOf(staging: Staging): Plan[] {
  const alone = scriptsOf(staging).map((own) => ({ own, actors: actorsOf([own]), runs: [own] }));
  const originals = staging.compared.flatMap((run) => scriptsOf(run).slice(0, 1));
  const [first] = alone;
  if (first === undefined || originals.length < 2 || staging.focus !== null) return alone;
  const cast = actorsOf(originals);
  // A move can bring in another actor.
  const actors = first.actors.every((actor) => cast.includes(actor))
    ? cast
    : actorsOf([...originals, first.own]);
  if (actors.length > MOST.actors) return alone;
  const original = originals.find((script) => script.staging.execution === staging.execution);
  const aligned = original === undefined ? [] : [{ own: original, actors, runs: originals }];
  return [...aligned, { ...first, actors }, ...alone];
}

function bestSequence(staging: Staging, width: number, most: number): Sequence | null {
  let lowest: Sequence | null = null;
  for (const { own, actors, runs } of plansOf(staging)) {
    const { omitted } = own;
    const place = runs.indexOf(own);
    const arranged = runs.map((run) => ({ ...run, columns: columnsOf(run.staging, actors, width) }));
    const { columns } = arranged[place]!;
    if (!hasRoom(columns)) continue;
    for (const { upTo, leastGap, ...density } of DENSITIES) {
      if (columns.gap < leastGap || (leastGap > 0 && columns.left === 0)) continue;
      const diagrams = layOutRows(arranged, density);
      const height = Math.max(...diagrams.map((diagram) => diagram.height)) + (omitted > 0 ? NOTE : 0);
      lowest = { ...diagrams[place]!, omitted, height };
      if (height <= Math.min(most, upTo)) return lowest;
    }
  }
  return lowest;
}
