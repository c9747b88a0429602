import type { Label, Point } from "./drawing.ts";
import { tenth } from "./frame.ts";
import { COST, type LabelCandidate, maxCost, RANK } from "./label-candidates.ts";
import { between, type Obstacles, pairs } from "./obstacles.ts";
import { direction, distance, moved } from "./path.ts";
import { box, type Shape } from "./shapes.ts";
import { textWidth, typeSize } from "./type-size.ts";

type LabelPosition = { readonly middle: Point; readonly direction: Point };

/** The part of the drawing that labels may use. */
export type Bounds = {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
};

/**
 * The positions along a line at which a label is tried, best first. The middle is farthest from the other arrows of a
 * fan.
 */
const SHARES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78];

/**
 * A label is turned with its line up to this slope (sine, about 50 degrees). Beside a steeper line it stays horizontal.
 */
const STEEP = 0.77;

/** From this slope on (sine, about 33 degrees), a label that is too long for its arrow does not follow it. */
const SLOPED = 0.55;

/** A line counts as flat if it rises less than this over half the width of a label. */
const FLAT = 12;

/** How much wider the bold type of violations is. */
const BOLD = 1.07;

const AIR = 2.5;
const LINE_HEIGHT = typeSize.label + 2;

/** Places labels by rank. Each becomes an obstacle for the next ones, and one that finds no position is left out. */
export function placeLabels(
  candidates: readonly LabelCandidate[],
  around: Obstacles,
  bounds: Bounds,
): Label[] {
  const placed = new Map<LabelCandidate, Label>();
  const tryTo = (candidate: LabelCandidate, most: number, changes: Partial<LabelCandidate> = {}): boolean => {
    const label = placed.get(candidate) ?? placeOne({ ...candidate, ...changes }, around, bounds, most);
    if (label !== null) placed.set(candidate, label);
    return label !== null;
  };
  const inOrder = [...candidates].sort((a, b) => a.rank - b.rank);
  for (const candidate of inOrder)
    if (candidate.rank < RANK.required) tryTo(candidate, maxCost(candidate.rank));
  for (const group of groupsOf(candidates)) {
    const first = group[0]!;
    const whole = { texts: first.texts.slice(0, 1) };
    if (tryTo(first, COST.lane, whole) || tryTo(first, COST.lane, nearSender(first))) continue;
    // A message that the author names keeps its whole label if at all possible.
    const versions = first.rank === RANK.required ? [whole, {}] : [{}];
    versions.some(
      (changes) =>
        [maxCost(RANK.required), CROWDED].some((most) => group.some((one) => tryTo(one, most, changes))) ||
        group.some((one) => tryTo(one, 4 * CROWDED, { ...changes, places: pointsAlong(one), rows: 3 })),
    );
  }
  for (const candidate of inOrder)
    if (candidate.rank > RANK.required) tryTo(candidate, maxCost(candidate.rank));
  // Messages whose text appears nowhere yet may use the room that is left.
  const shown = new Set([...placed.keys()].map(({ texts }) => texts[0]));
  for (const candidate of inOrder) {
    const [text] = candidate.texts;
    if (candidate.kind !== "message" || shown.has(text)) continue;
    if (tryTo(candidate, COST.lane, nearSender(candidate))) shown.add(text);
  }
  return candidates.flatMap((candidate) => placed.get(candidate) ?? []);
}

/** The cost that a required label may have if it finds no quiet place. */
const CROWDED = 6;

/** The groups, starting with the messages that the author names and then those that have the least choice. */
function groupsOf(candidates: readonly LabelCandidate[]): LabelCandidate[][] {
  const groups = new Map<string, LabelCandidate[]>();
  for (const one of candidates) {
    if (one.group === undefined) continue;
    if (!groups.has(one.group)) groups.set(one.group, []);
    groups.get(one.group)!.push(one);
  }
  const choices = (group: readonly LabelCandidate[]) => (group[0]!.rank === RANK.required ? 0 : group.length);
  return [...groups.values()].sort((a, b) => choices(a) - choices(b));
}

/**
 * The label of a steep arrow may go beside the event that sends it. Among flat arrows, it would seem to belong to the
 * one that arrives there.
 */
function nearSender({ texts, places }: LabelCandidate): Partial<LabelCandidate> {
  const way = places[0]!;
  const isFlat = way.length < 2 || Math.abs(direction(...longest(way)).y) < SLOPED;
  return { texts: texts.slice(0, 1), places: isFlat ? [] : [way.slice(0, 1)] };
}

/** Points on a line that has no room beside it. */
const pointsAlong = ({ places }: LabelCandidate): Point[][] =>
  SHARES.map((share) => [between(...longest(places[0]!), share)]);

function placeOne(candidate: LabelCandidate, around: Obstacles, bounds: Bounds, most: number): Label | null {
  for (const text of candidate.texts) {
    const width = textWidth(text, "label") * (candidate.kind === "violation" ? BOLD : 1);
    let best: { position: LabelPosition; shape: Shape; cost: number } | null = null;
    for (const position of positionsFor(candidate, width, bounds)) {
      const shape = box(position.middle, width + 2, LINE_HEIGHT, position.direction);
      if (!isWithin(shape, bounds)) continue;
      const cost: number = around.costOf(shape, Math.min(most, best?.cost ?? Infinity));
      if (cost < (best?.cost ?? Infinity)) best = { position, shape, cost };
      if (cost === 0) break;
    }
    if (best !== null) {
      around.block(best.shape);
      return labelAt(candidate, text, best.position);
    }
  }
  return null;
}

function labelAt(
  { kind, node, event, envelope }: LabelCandidate,
  text: string,
  { middle, direction: read }: LabelPosition,
): Label {
  const baseline = moved(middle, read, 0, -0.34 * typeSize.label);
  return {
    kind,
    ...(node !== undefined && { node }),
    event,
    envelope,
    text,
    at: { x: tenth(baseline.x), y: tenth(baseline.y) },
    direction: { cosine: read.x, sine: read.y },
  };
}

function positionsFor(
  { places, kind, rows = 1 }: LabelCandidate,
  width: number,
  bounds: Bounds,
): LabelPosition[] {
  return places.flatMap((points) => {
    const [first] = points;
    if (first === undefined) return [];
    if (points.length > 1 && kind === "role") return positionsBesideRibbon(longest(points), width, rows);
    if (points.length > 1 && kind === "message")
      return [...positionsBeside(longest(points), width), ...positionsOverhanging(longest(points), width)];
    if (points.length > 1) return positionsBeside(longest(points), width);
    return positionsAround(first, width, bounds, rows);
  });
}

/**
 * Positions around a mark: above, below and beside it, up to `rows` lines away, and shifted sideways near the edge of
 * the drawing.
 */
function positionsAround(
  { x, y }: Point,
  width: number,
  { left, right }: Bounds,
  rows: number,
): LabelPosition[] {
  const inside = (middle: number) => Math.min(Math.max(middle, left + width / 2 + 2), right - width / 2 - 2);
  const aside = width / 2 + 11;
  const heights = Array.from({ length: rows }, (_, row) => (row + 0.5) * LINE_HEIGHT + 12);
  const offRow = heights
    .flatMap((height) => [-height, height])
    .flatMap((dy) => [0, aside, -aside].map((dx) => ({ x: inside(x + dx), y: y + dy })));
  const inRow = [aside, -aside].map((dx) => ({ x: x + dx, y }));
  return [...offRow, ...inRow].map((middle) => ({ middle, direction: LEVEL }));
}

/** Positions on both sides of a node's line, clear of its marks. The second row is above the rails of its timers. */
function positionsBesideRibbon(
  [from, to]: readonly [Point, Point],
  width: number,
  rows: number,
): LabelPosition[] {
  const { x, y } = between(from, to, 0.5);
  const middles =
    from.x === to.x
      ? [1, -1].map((side) => ({ x: x + side * (width / 2 + 8), y }))
      : [16, -16, -24].slice(0, rows + 1).map((dy) => ({ x, y: y + dy }));
  return middles.map((middle) => ({ middle, direction: LEVEL }));
}

const LEVEL: Point = { x: 1, y: 0 };
const ORIGIN: Point = { x: 0, y: 0 };

/**
 * Positions along a line on both sides. Labels are turned with the line, or horizontal if the line is steep or short.
 */
function positionsBeside([from, to]: readonly [Point, Point], width: number): LabelPosition[] {
  const line = direction(from, to);
  const read = line.x < 0 ? { x: -line.x, y: -line.y } : line;
  const isTurned = Math.abs(read.y) <= STEEP && width <= distance(from, to) - 12;
  const off = isTurned ? moved(ORIGIN, read, 0, LINE_HEIGHT / 2 + AIR) : levelOffset(read, width);
  if (off === null) return [];
  return SHARES.flatMap((share) => {
    const { x, y } = between(from, to, share);
    return [1, -1].map((side) => ({
      middle: { x: x + side * off.x, y: y + side * off.y },
      direction: isTurned ? read : LEVEL,
    }));
  });
}

/** Positions along an arrow that is shorter than its label, far enough away to clear the marks at its ends. */
function positionsOverhanging([from, to]: readonly [Point, Point], width: number): LabelPosition[] {
  const read = from.x < to.x ? direction(from, to) : direction(to, from);
  if (Math.abs(read.y) >= SLOPED || width > 2 * distance(from, to)) return [];
  return SHARES.flatMap((share) =>
    [15, -15].map((away) => ({ middle: moved(between(from, to, share), read, 0, away), direction: read })),
  );
}

/**
 * How far a horizontal label must move to clear its line: up beside a flat line, sideways beside a steep one. Null if
 * only a corner of the label would be near the line, because readers could not see which line it belongs to.
 */
function levelOffset({ x: cosine, y: sine }: Point, width: number): Point | null {
  const rise = (Math.abs(sine) * width) / 2;
  if (rise <= FLAT * cosine) return { x: 0, y: -LINE_HEIGHT / 2 - rise / cosine - AIR };
  if (Math.abs(sine) < STEEP / 2) return null;
  return { x: width / 2 + (LINE_HEIGHT / 2) * (cosine / Math.abs(sine)) + 2 * AIR, y: 0 };
}

function longest(points: readonly Point[]): readonly [Point, Point] {
  const segments = pairs(points);
  return segments.reduce(
    (best, segment) => (distance(...segment) > distance(...best) ? segment : best),
    segments[0]!,
  );
}

function isWithin(shape: Shape, { left, top, right, bottom }: Bounds): boolean {
  return shape.every(({ x, y }) => x >= left && x <= right && y >= top && y <= bottom);
}
