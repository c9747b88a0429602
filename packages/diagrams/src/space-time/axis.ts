import { plainCount } from "@lightcone/base";
import type { Execution } from "@lightcone/simulation";
import { isCut } from "@lightcone/simulation/parts";
import { duration } from "../words/duration.ts";
import type { Axis, Fold, Point, Stretch, Tick } from "./drawing.ts";
import { type Frame, NOTE, place, tenth } from "./frame.ts";
import { zigzag } from "./path.ts";
import { type Piece, position } from "./scale.ts";
import { TICK_SPACING, ticks } from "./ticks.ts";
import { textWidth, typeSize } from "./type-size.ts";

/** The time axis: lines at round moments across the lanes, marks at folds, and numbers where there is room. */
export function axisOf(execution: Execution, frame: Frame, stretch: Stretch): Axis {
  const { unit, ticks: times } = ticks(frame.scale, TICK_SPACING[frame.orientation], stretch);
  const isFree = rowOfNumbers();
  // If time runs down, the label of the stabilization time is among the numbers.
  if (!isHorizontal(frame) && execution.gst !== null)
    isFree(position(frame.scale, execution.gst), extent(frame, "GST"));
  return {
    unit: unit.name,
    unitAt: isHorizontal(frame)
      ? place(frame, frame.start - 12, frame.axis + 16)
      : place(frame, 18, frame.axis - 8),
    ticks: times.map(({ along, text }): Tick => {
      const [near, far] = across(frame);
      return {
        from: place(frame, along, near),
        to: place(frame, along, far),
        text: isFree(along, extent(frame, text)) ? text : null,
        textAt: numberAt(frame, along),
      };
    }),
    folds: frame.scale.pieces
      .filter(({ folded, from, to }) => folded && from <= stretch.to && to >= stretch.from)
      .map((piece) => foldOf(frame, piece)),
    more: stretch.to >= frame.end ? moreOf(execution, frame) : null,
  };
}

function moreOf(execution: Execution, frame: Frame): Axis["more"] {
  if (!isCut(execution)) return null;
  const left = execution.total - (execution.skipped ?? 0) - execution.events.length;
  return {
    text: `${plainCount(left, "more event is", "more events are")} not drawn`,
    at: noteAt(execution, frame, 1),
  };
}

/**
 * The position of a note below a drawing. Line 0 is the note about a late stabilization time, and line 1 below it says
 * how many events are missing.
 */
export function noteAt(execution: Execution, frame: Frame, line: 0 | 1): Point {
  const below = line === 0 && isCut(execution) ? NOTE : 0;
  return { x: tenth(frame.width - 6), y: tenth(frame.height - 6 - below) };
}

/** The near and the far end of a line across all lanes. */
export function across(frame: Frame): readonly [number, number] {
  return isHorizontal(frame) ? [24, frame.axis] : [frame.axis, frame.width - 4];
}

function isHorizontal(frame: Frame): boolean {
  return frame.orientation === "horizontal";
}

/** The position of a moment's number. */
export function numberAt(frame: Frame, along: number): Point {
  return isHorizontal(frame)
    ? place(frame, along, frame.axis + 16)
    : place(frame, along + 3.5, frame.axis - 8);
}

/** Half the space that a number needs along the axis. */
function extent(frame: Frame, text: string): number {
  return isHorizontal(frame) ? textWidth(text, "tick") / 2 + 4 : typeSize.tick / 2 + 2;
}

/** How far the teeth of a tear extend to either side, and the length of each tooth. */
const TEAR = { tooth: 2, length: 8 };

function foldOf(frame: Frame, { from, to, fromMicros, toMicros }: Piece): Fold {
  const [near, far] = across(frame);
  const middle = (from + to) / 2;
  const teeth = Math.max(2, Math.round((far - near) / TEAR.length));
  const there = place(frame, 2 * TEAR.tooth, (far - near) / teeth);
  const back = place(frame, -2 * TEAR.tooth, (far - near) / teeth);
  return {
    tear: zigzag(place(frame, middle - TEAR.tooth, near), [there, back], teeth),
    from: place(frame, middle, near),
    to: place(frame, middle, far),
    title: `Nothing happens from ${duration(fromMicros)} to ${duration(toMicros)}: this time is folded.`,
  };
}

/** Keeps the numbers on one line from overlapping. Earlier numbers take precedence. */
function rowOfNumbers(): (middle: number, half: number) => boolean {
  const taken: (readonly [number, number])[] = [];
  return (middle, half) => {
    const from = middle - half;
    const to = middle + half;
    if (taken.some(([left, right]) => from < right && left < to)) return false;
    taken.push([from, to]);
    return true;
  };
}
