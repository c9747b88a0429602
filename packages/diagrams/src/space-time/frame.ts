import type { Execution } from "@lightcone/simulation";
import { endOf, isCut, linksOf } from "@lightcone/simulation/parts";
import { nodeName } from "../words/message.ts";
import type { Orientation, Point } from "./drawing.ts";
import { laneOrder } from "./lane-order.ts";
import { timeScale, type TimeScale, zoomed } from "./scale.ts";
import { TICK_SPACING, ticks } from "./ticks.ts";
import { timetableOf } from "./timetable.ts";
import { textWidth } from "./type-size.ts";

/**
 * The dimensions of a drawing. Layout uses two directions, `along` time and `across` the lanes. They are converted to x
 * and y only here, so both orientations share one layout.
 */
export type Frame = {
  readonly orientation: Orientation;
  readonly width: number;
  readonly height: number;
  readonly scale: TimeScale;
  /** The positions of the beginning and the end of time. Messages still in transit extend a little beyond the end. */
  readonly start: number;
  readonly end: number;
  /** The row of each node among the shown ones, counted from 0; -1 if it is hidden. */
  readonly rows: readonly number[];
  /** The position of each node's lane across the drawing (NaN if it is hidden), and the distance between lanes. */
  readonly lanes: readonly number[];
  readonly gap: number;
  /** The position of the numbers of the time axis, across the drawing. */
  readonly axis: number;
};

/** How far an open end extends beyond the end of time. */
export const OVERHANG = 16;

/** The space for names at the start of a horizontal drawing, within these limits. */
const NAME = { least: 32, most: 110, air: 18 };

/** The minimum space along time for each event of the busiest lane, so that marks do not overlap. */
const EVENT = { horizontal: 12, vertical: 26 };

/** The minimum space for an event and between lanes on a slide, where the audience cannot scroll. */
const SLIDE = { event: 5, gap: 34 };

/** Options for the dimensions of a drawing. */
export type FrameOptions = {
  readonly orientation: Orientation;
  /** Pixels: the minimum width of a horizontal drawing, or the exact width of a vertical one. */
  readonly width: number;
  /** Pixels: the wanted height on a slide. A horizontal drawing then moves its lanes and events closer, within limits. */
  readonly slideHeight?: number;
  /** How many times wider (or longer, if it runs down) time is than the events need. Default 1. */
  readonly zoom?: number;
  /** Nodes without a lane. */
  readonly hidden?: ReadonlySet<number>;
};

/** Computes the positions of lanes and time. */
export function frameFor(
  execution: Execution,
  { orientation, width, slideHeight, zoom = 1, hidden = new Set() }: FrameOptions,
): Frame {
  let shown = 0;
  const rows = execution.nodes.map(() => -1);
  for (const node of laneOrder(execution)) if (!hidden.has(node)) rows[node] = shown++;
  const unzoomed =
    orientation === "horizontal"
      ? horizontal(execution, rows, shown, width, slideHeight)
      : vertical(execution, rows, shown, width, zoom);
  return zoom === 1 ? unzoomed : stretched(unzoomed, zoom);
}

function horizontal(
  execution: Execution,
  rows: readonly number[],
  shown: number,
  width: number,
  slideHeight?: number,
): Frame {
  const isShown = (_: unknown, node: number) => rows[node] !== -1;
  const names = execution.nodes.map((_, node) => textWidth(nodeName(execution, node), "name"));
  const start = Math.ceil(Math.min(Math.max(NAME.least, ...names), NAME.most) + NAME.air);
  const counts = linksOf(execution).byNode.map((events) => events.length);
  const busiest = Math.max(0, ...counts.filter(isShown));
  const room = width - start - OVERHANG - 8;
  const isSqueezed = slideHeight !== undefined && busiest * SLIDE.event <= room;
  const length = Math.ceil(Math.max(room, isSqueezed ? 0 : busiest * EVENT.horizontal, 120));
  const top = 56; // space for the timers and labels of the first lane, below the caption of the stabilization time
  const fitting = Math.floor(((slideHeight ?? Infinity) - top - 54) / Math.max(shown - 1, 1));
  const gap = Math.min(shown > 5 ? 60 : 72, Math.max(fitting, SLIDE.gap));
  const bottom = top + Math.max(shown - 1, 0) * gap + 30;
  return {
    orientation: "horizontal",
    width: start + length + OVERHANG + 8,
    height: bottom + 24 + cutRoom(execution),
    scale: scaleOf(execution, start, length),
    start,
    end: start + length,
    rows,
    lanes: rows.map((row) => (row === -1 ? NaN : top + row * gap)),
    gap,
    axis: bottom,
  };
}

function vertical(
  execution: Execution,
  rows: readonly number[],
  shown: number,
  width: number,
  zoom: number,
): Frame {
  const start = 44;
  const count = linksOf(execution).byNode.reduce(
    (sum, events, node) => sum + (rows[node] === -1 ? 0 : events.length),
    0,
  );
  const length = Math.max(240, count * EVENT.vertical);
  const scale = scaleOf(execution, start, length);
  const axis = Math.max(36, Math.ceil(widestNumber(zoomed(scale, zoom))) + 9);
  const margin = Math.min(40, width / (shown + 2));
  const first = axis + margin;
  const gap = shown < 2 ? width - first : (width - first - margin) / (shown - 1);
  return {
    orientation: "vertical",
    width,
    height: start + length + OVERHANG + 12 + cutRoom(execution) + lateRoom(execution),
    scale,
    start,
    end: start + length,
    rows,
    lanes: rows.map((row) => (row === -1 ? NaN : shown === 1 ? (first + width) / 2 : first + row * gap)),
    gap,
    axis,
  };
}

const scaleOf = (execution: Execution, start: number, length: number): TimeScale =>
  timeScale(momentsOf(execution), start, length, timetableOf(execution).typicalDelay ?? 0);

/** The width of the longest number on a vertical axis. Numbers grow, so it is near the end of a piece. */
function widestNumber(scale: TimeScale): number {
  const spacing = TICK_SPACING.vertical;
  const last = scale.pieces.flatMap(({ to }) => ticks(scale, spacing, { from: to - 10 * spacing, to }).ticks);
  return Math.max(0, ...last.map(({ text }) => textWidth(text, "tick")));
}

/** The same lanes with a different scale along time. */
function stretched(frame: Frame, zoom: number): Frame {
  const scale = zoomed(frame.scale, zoom);
  const end = scale.pieces.at(-1)?.to ?? frame.start;
  const more = end - frame.end;
  return frame.orientation === "horizontal"
    ? { ...frame, scale, end, width: frame.width + more }
    : { ...frame, scale, end, height: frame.height + more };
}

/** The height of one line of notes below a drawing. `noteAt` positions them. */
export const NOTE = 16;

/** The space below an incomplete run for the note that says so. */
function cutRoom(execution: Execution): number {
  return isCut(execution) ? NOTE : 0;
}

/** The space below a vertical drawing for a stabilization time after its end. */
function lateRoom(execution: Execution): number {
  return execution.gst !== null && execution.gst > endOf(execution) ? NOTE : 0;
}

/**
 * All moments at which something happens, which must not be inside a fold. An incomplete run ends with its last drawn
 * event.
 */
function momentsOf(execution: Execution): Float64Array {
  const end = endOf(execution);
  const { gst, events } = execution;
  const moments = new Float64Array(events.length + 3);
  for (let i = 0; i < events.length; i++) moments[i] = events[i]!.at;
  moments[events.length] = end;
  const start = execution.skipped === undefined ? 0 : (events[0]?.at ?? 0);
  moments[events.length + 1] = gst !== null && gst >= start && gst <= end ? gst : end;
  moments[events.length + 2] = start;
  moments.sort();
  let count = 0;
  for (const moment of moments) if (count === 0 || moment !== moments[count - 1]) moments[count++] = moment;
  return moments.subarray(0, count);
}

export function place(frame: Frame, along: number, across: number): Point {
  const [x, y] = frame.orientation === "horizontal" ? [along, across] : [across, along];
  return { x: tenth(x), y: tenth(y) };
}

/**
 * Rounds to a tenth of a pixel. A finer position is not visible, and coordinates stay short and equal on every machine.
 */
export function tenth(value: number): number {
  return Math.round(value * 10) / 10 + 0;
}
