import { axisOf } from "./axis.ts";
import { cutsOf } from "./cuts.ts";
import type { CutMark, Label, Point, Stabilization, Stretch } from "./drawing.ts";
import { type Frame, place } from "./frame.ts";
import {
  COST,
  cutCandidates,
  eventCandidates,
  messageCandidates,
  roleCandidates,
  timerCandidates,
} from "./label-candidates.ts";
import { lanesOf } from "./lanes.ts";
import type { Layout } from "./layout.ts";
import { messagePathsOf } from "./message-paths.ts";
import { type Obstacles, obstacles } from "./obstacles.ts";
import { type Bounds, placeLabels } from "./place-labels.ts";
import { rolesOf } from "./roles.ts";
import { box } from "./shapes.ts";
import { DOT } from "./spots.ts";
import { stabilizationOf } from "./stabilization.ts";
import { timersOf } from "./timers.ts";
import { textWidth, typeSize } from "./type-size.ts";
import { marksIn, wholeOf } from "./window.ts";

/**
 * Labels are placed in sections. A long drawing is divided into sections of about this many pixels, and every label
 * stays within its section. A label therefore has the same position in every window, and placing it costs only as much
 * as its section.
 */
const SECTION = 1_200;

/**
 * If a section has more messages than this, readers could not tell which label belongs to which message, so only events
 * have labels.
 */
const LEGIBLE = 300;

const labelsBySection = new WeakMap<Layout, Map<number, readonly Label[]>>();

/** The labels that begin or end within a stretch of a drawing. */
export function labelsIn(layout: Layout, window: Stretch): Label[] {
  const whole = wholeOf(layout).to;
  const count = Math.max(1, Math.floor(whole / SECTION));
  const number = (along: number) => Math.min(Math.max(Math.floor((along / whole) * count), 0), count - 1);
  const placed = labelsBySection.get(layout) ?? new Map<number, readonly Label[]>();
  labelsBySection.set(layout, placed);
  const labels: Label[] = [];
  for (let section = number(window.from); section <= number(window.to); section++) {
    const stretch = { from: (whole * section) / count, to: (whole * (section + 1)) / count };
    const own = placed.get(section) ?? labelsOf(layout, stretch);
    placed.set(section, own);
    labels.push(...own);
  }
  return labels;
}

/**
 * The labels of one section. Everything that is drawn becomes an obstacle, and then labels are placed in order of
 * importance.
 */
function labelsOf(layout: Layout, section: Stretch): Label[] {
  const { execution, frame } = layout;
  const marks = marksIn(layout, section);
  const seen = marks.envelopes.length > LEGIBLE ? { ...marks, envelopes: [], timers: [] } : marks;
  const messagePaths = messagePathsOf(layout, seen.envelopes);
  const { rails } = timersOf(layout, seen.timers);
  const ways = messagePaths.map(({ points }) =>
    points.map(({ along, across }) => place(frame, along, across)),
  );
  const railLines = rails.map(({ from, to, across }) => [
    place(frame, from, across),
    place(frame, to, across),
  ]);
  const spots = seen.events.map((event) =>
    place(frame, layout.spots.along[event]!, layout.spots.across[event]!),
  );

  const around = obstacles();
  for (const { from, to } of lanesOf(layout, section).flatMap(({ pieces }) => pieces))
    around.addLine([from, to], COST.lane);
  for (const { from, to } of axisOf(execution, frame, section).folds) around.addLine([from, to], COST.fold);
  for (const line of railLines.filter((_, i) => rails[i]!.from < rails[i]!.to))
    around.addLine(line, COST.rail);
  for (const way of ways) {
    around.addLine(way, COST.arrow);
    for (const end of way.slice(-1)) around.block(box(end, 10, 10)); // the head, cross or bar must stay visible
  }
  for (const spot of spots) around.block(box(spot, 2 * DOT + 4, 2 * DOT + 4));
  const walls = cutsOf(layout, section).map(({ cut, bands }) => ({ cut, line: middleOf(bands[0]!) }));
  for (const { line } of walls) around.addLine(line, COST.cut);
  blockStabilization(around, stabilizationOf(layout, section));

  const isOwn = belongsTo(section, frame);
  const candidates = [
    ...cutCandidates(layout, walls),
    ...eventCandidates(layout, seen.events, spots),
    ...messageCandidates(layout, seen.envelopes, ways),
    ...roleCandidates(layout, rolesOf(layout, section)),
    ...timerCandidates(layout, rails, railLines),
  ].filter(({ places }) => isOwn(places[0]!));
  return placeLabels(candidates, around, boundsOf(frame, section));
}

/** The line through the middle of a band. */
function middleOf({ at: { x, y }, width, height }: CutMark["bands"][number]): Point[] {
  return width > height
    ? [
        { x, y: y + height / 2 },
        { x: x + width, y: y + height / 2 },
      ]
    : [
        { x: x + width / 2, y },
        { x: x + width / 2, y: y + height },
      ];
}

function blockStabilization(around: Obstacles, stabilization: Stabilization | null): void {
  if (stabilization === null) return;
  const { line, text, textAt, anchor } = stabilization;
  if (line !== null) around.addLine([line.from, line.to], COST.stabilization);
  const width = textWidth(text, "label");
  const middle = { x: textAt.x - (anchor === "end" ? width / 2 : 0), y: textAt.y - 4 };
  around.block(box(middle, width, typeSize.label + 4));
}

/** Something that spans several sections is labeled in the section of its middle. */
function belongsTo(section: Stretch, { orientation }: Frame) {
  return (points: readonly { readonly x: number; readonly y: number }[]): boolean => {
    const along = points.map(({ x, y }) => (orientation === "horizontal" ? x : y));
    const middle = ((along[0] ?? 0) + (along.at(-1) ?? 0)) / 2;
    return middle >= section.from && middle < section.to;
  };
}

/** Labels stay clear of the axis and the names, and inside their section. */
function boundsOf({ orientation, axis, start, width, height }: Frame, { from, to }: Stretch): Bounds {
  return orientation === "horizontal"
    ? { left: Math.max(start - 12, from), top: 4, right: Math.min(width - 2, to), bottom: axis - 2 }
    : { left: axis + 2, top: Math.max(28, from), right: width - 2, bottom: Math.min(height - 2, to) };
}
