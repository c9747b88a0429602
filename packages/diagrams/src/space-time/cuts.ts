import type { Execution } from "@lightcone/simulation";
import { severs } from "@lightcone/simulation/parts";
import { cutSentence } from "../words/cut.ts";
import type { CutMark, Stretch } from "./drawing.ts";
import { type Frame, place, tenth } from "./frame.ts";
import type { Layout } from "./layout.ts";
import { messagePathsOf } from "./message-paths.ts";
import { lines } from "./path.ts";
import { position } from "./scale.ts";

/** The thickness of a band, across the lanes. */
const THICK = 10;

/** The partitions between shown nodes that are in force within a stretch of time. */
export function cutsOf(layout: Layout, stretch: Stretch, envelopes: readonly number[] = []): CutMark[] {
  const { execution, frame } = layout;
  return execution.cuts.flatMap(({ since, until }, cut): CutMark[] => {
    const from = Math.max(position(frame.scale, since), frame.start, stretch.from);
    const to = Math.min(position(frame.scale, until ?? Infinity), frame.end, stretch.to);
    const places = wallsOf(execution, frame, cut);
    if (from > to || places.length === 0) return [];
    const bands = places.map((across) => band(frame, across, from, to));
    const passing = envelopes.filter(
      (envelope) => !severs(execution.cuts[cut]!, execution.envelopes[envelope]!),
    );
    const openings = openingsIn(layout, places, { from, to }, passing);
    return [{ cut, bands, openings, title: cutSentence(execution, cut) }];
  });
}

/**
 * The positions of bands across the lanes. A band is drawn between two neighboring lanes if they are on different sides
 * of the partition.
 */
function wallsOf({ cuts }: Execution, { rows, lanes, gap }: Frame, cut: number): number[] {
  const { from, to } = cuts[cut]!;
  const sideOf = (node: number) => (from.includes(node) ? 1 : to.includes(node) ? -1 : 0);
  const sides = lanes
    .map((across, node) => ({ across, row: rows[node]!, side: sideOf(node) }))
    .filter(({ row, side }) => row !== -1 && side !== 0)
    .sort((a, b) => a.row - b.row);
  return sides.flatMap(({ across, side }, i) =>
    side === (sides[i + 1]?.side ?? side) ? [] : [across + gap / 2],
  );
}

function band(frame: Frame, across: number, from: number, to: number) {
  const at = place(frame, from, across - THICK / 2);
  const end = place(frame, to, across + THICK / 2);
  return { at, width: tenth(end.x - at.x), height: tenth(end.y - at.y) };
}

/** The pieces of these messages' lines that lie within the bands. */
function openingsIn(
  layout: Layout,
  walls: readonly number[],
  { from, to }: Stretch,
  envelopes: readonly number[],
): string {
  const segments = messagePathsOf(layout, envelopes).flatMap(({ points }) =>
    points.slice(1).map((b, i) => [points[i]!, b] as const),
  );
  const pieces = segments.flatMap(([a, b]) => {
    const alongAt = (across: number) =>
      a.along + ((b.along - a.along) * (across - a.across)) / (b.across - a.across);
    return walls
      .filter(
        (wall) => (a.across - wall) * (b.across - wall) < 0 && alongAt(wall) >= from && alongAt(wall) <= to,
      )
      .map((wall) =>
        lines([wall - THICK / 2, wall + THICK / 2].map((edge) => place(layout.frame, alongAt(edge), edge))),
      );
  });
  return pieces.join(" ");
}
