/** The sizes of a scene's drawings. The height depends only on the runs and on the width. */
import { once } from "@lightcone/base";
import { sequenceFloor } from "../sequence/floor.ts";
import { mostColumns, sequenceSize, sizeWithin } from "../sequence/size.ts";
import type { Staging } from "../staging.ts";
import { BAND, clientsBySide, takenSides } from "./clients.ts";
import { type Floor, type FloorSize, seatingIn, stateFloor } from "./floor.ts";
import { timelineFloor } from "./timeline.ts";

/** Below this width, the style sheet shows the still picture for a phone. */
export const NARROW = 560;

/** Below this width, the cast goes from top to bottom. Every frame of a desktop is wider, also the one beside the editor. */
const UPRIGHT = 480;

/** The widths for which still pictures are drawn. */
export const stillWidths = { wide: 820, narrow: 340 } as const;

/** The width of a drawing on a phone of 360 pixels, and beside the editor on a laptop. */
const USUAL = { phone: 326, beside: 576 };

/** From this width on, a frame counts as one in the text. */
const WIDE = 636;

/** The height of the name of a run. */
const TITLE = 22;

/** The height that a slide has for its sequence diagrams, as in `scrolling-rows.css`. */
const SLIDE = 290;

export function floorOf(staging: Staging, size: FloorSize, view = staging.view): Floor {
  if (view === "space-time")
    return timelineFloor(staging, { ...size, height: size.visibleHeight ?? size.height });
  return size.isSequence ? sequenceFloor(staging, size) : stateFloor(staging, size);
}

/**
 * The size of each run's drawing, and the number of drawings in a row. A slide is wider than a page, and lower. Only a sequence
 * diagram depends on `shown`, the runs after the reader's moves.
 */
export function sizeOf(
  stagings: readonly Staging[],
  width: number,
  isOnSlide = false,
  shown = stagings,
): FloorSize & { readonly columns: number } {
  const isUpright = width < UPRIGHT;
  // The served picture has the same height as the live one, so a typical width decides.
  const typical = isUpright ? USUAL.phone : width < WIDE ? USUAL.beside : stillWidths.wide;
  const sequence = isOnSlide
    ? sequenceOnSlide(stagings, shown, width)
    : sequenceSize(stagings, shown, { width, typical, isUpright });
  if (sequence !== null) return { ...sequence, isUpright, isSequence: true };
  const columns = isUpright ? uprightColumns(stagings) : columnsFor(stagings, width, isOnSlide);
  const rows = stagings.length / columns;
  const { least, most } = heightsFor(stagings, rows, isUpright, isOnSlide && !isUpright);
  const usual = { width: Math.floor(typical / columns), height: least, isUpright, magnification: 1 };
  const height = isOnSlide
    ? least
    : Math.max(...stagings.map((staging) => neededHeight(staging, usual, most, stagings.length === 1)));
  const size = { ...usual, width: Math.floor(width / columns), height };
  const mayShrink = !isUpright && size.width < stillWidths.wide;
  const needed = stagings.map((staging) => (mayShrink ? neededMagnification(staging, size) : 1));
  return { ...size, magnification: Math.min(...needed), columns };
}

/** Whether a desktop draws the runs as sequence diagrams. Slides and paper then do the same. */
export function areSequences(stagings: readonly Staging[]): boolean {
  const desktop = { width: stillWidths.wide, typical: stillWidths.wide, isUpright: false };
  return sequenceSize(stagings, stagings, desktop) !== null;
}

function sequenceOnSlide(originals: readonly Staging[], shown: readonly Staging[], width: number) {
  if (!areSequences(originals)) return null;
  const count = originals.length;
  // A slide is low, so its runs are side by side if they can be drawn that narrow.
  for (const columns of new Set([mostColumns(count), 1])) {
    const visibleHeight = Math.floor((SLIDE * columns) / count) - (count > 1 ? TITLE : 0);
    const room = { width: Math.floor(width / columns), height: visibleHeight };
    const size = sizeWithin([...originals, ...shown], room);
    if (size !== null) return { ...size, columns, visibleHeight };
  }
  return null;
}

/** Runs are side by side if each still has room for its cast from left to right. */
function columnsFor(stagings: readonly Staging[], width: number, isOnSlide: boolean): number {
  const columns = mostColumns(stagings.length);
  const fits = (staging: Staging) => {
    const { view, servers, clients } = staging;
    if (view === "space-time") return false;
    // A slide is too low for more than two rows.
    if (isOnSlide && (clients.length === 0 || stagings.length > 2)) return true;
    const cards = servers.length === 1 ? 152 : servers.length === 2 ? 384 : 264;
    return cards + 112 * takenSides(clientsBySide(staging, false)) <= width / columns;
  };
  return stagings.every(fits) ? columns : 1;
}

/** Two runs with clients would need more than a phone's screen, one below the other. If each fits into one column, they are drawn side by side. */
function uprightColumns(stagings: readonly Staging[]): number {
  const isFile = (staging: Staging) =>
    staging.view === "cards" &&
    staging.servers.length <= 2 &&
    staging.clients.length > 0 &&
    clientsBySide(staging, true).every((side) => side.length <= 1);
  return stagings.length === 2 && stagings.every(isFile) ? 2 : 1;
}

/** The usual height of each drawing, and the limit up to which it grows if it then shows more. */
function heightsFor(stagings: readonly Staging[], rows: number, isUpright: boolean, isLow: boolean) {
  const lowered = (height: number) => (isLow ? Math.min(height, height > 340 ? 290 : 270) : height);
  const count = stagings.length;
  if (count === 1) return { least: lowered(heightOf(stagings[0]!, isUpright)), most: isUpright ? 560 : 460 };
  if (rows === 1 && isUpright) return { least: Math.max(...stagings.map(leastUprightHeight)), most: 480 };
  if (rows === 1) return { least: lowered(320), most: 460 };
  if (rows < count) return { least: lowered(340) / 2, most: 240 };
  const share = Math.floor(lowered(isUpright ? 500 : 400) / count) - TITLE;
  const least = isUpright ? Math.max(share, ...stagings.map(leastUprightHeight)) : share;
  // Even if the runs then need more than one screen, each card must have room for a field.
  return { least, most: Math.max(least + 96, (isUpright ? 900 : 640) / count) };
}

/** The height of the clients above and below the servers. */
const bandsOf = (staging: Staging) => (BAND.height + BAND.gap) * takenSides(clientsBySide(staging, true));

/** Between the clients, one or two rows of the smallest cards must have room. */
const leastUprightHeight = (staging: Staging): number =>
  staging.view === "space-time" ? 0 : bandsOf(staging) + (staging.servers.length === 1 ? 76 : 152);

/** How much a run gives up in a frame. A client on the wrong side counts like a missing field. */
function lossIn(staging: Staging, size: FloorSize): number {
  const { sides, seating } = seatingIn(staging, size);
  const isTooLow =
    sides.column !== null && takenSides(sides.sides) > 0 && sides.inner.height < sides.column.height;
  return (seating.loss ?? 0) + 3 * Number(sides.isCrowded || isTooLow);
}

const knownHeights = once((_: Staging) => new Map<string, number>());

/** The least height, from the usual one up to a limit, at which a run shows as much as it can. */
function neededHeight(staging: Staging, usual: FloorSize, most: number, isAlone: boolean): number {
  if (staging.view === "space-time") return usual.height;
  const known = knownHeights(staging);
  const key = `${usual.width} ${usual.height} ${usual.isUpright} ${most}`;
  if (!known.has(key)) {
    const lossAt = (height: number) => lossIn(staging, { ...usual, height });
    // Runs that share a screen do without spare room, which costs less than one.
    const least = lossAt(most) + (isAlone ? 0 : 0.5);
    let needed = usual.height;
    while (needed < most && lossAt(needed) > least) needed = Math.min(most, needed + 16);
    known.set(key, needed);
  }
  return known.get(key)!;
}

/** Below the last of these, the smallest text would have less than 10 pixels. */
const MAGNIFICATIONS = [1, 0.9, 0.8];

const knownMagnifications = once((_: Staging) => new Map<string, number>());

/** A narrow frame keeps the arrangement of a wide one. Its drawing shrinks a little if it then shows more. */
function neededMagnification(staging: Staging, size: FloorSize): number {
  if (staging.view === "space-time") return 1;
  const known = knownMagnifications(staging);
  const key = `${size.width} ${size.height}`;
  if (!known.has(key)) {
    // Smaller text must gain more than a line or spare room.
    const costs = MAGNIFICATIONS.map(
      (magnification, step) => lossIn(staging, { ...size, magnification }) + 1.1 * step,
    );
    known.set(key, MAGNIFICATIONS[costs.indexOf(Math.min(...costs))]!);
  }
  return known.get(key)!;
}

function heightOf(staging: Staging, isUpright: boolean): number {
  const { view, servers, offstage, clients, execution } = staging;
  const count = servers.length;
  if (view === "space-time")
    return isUpright
      ? 460
      : Math.min(380, Math.max(230, 90 + 64 * (execution.nodes.length - offstage.length - 1)));
  const bands = bandsOf(staging);
  if (count === 1 && view === "cards" && clients.length <= 2) return isUpright ? 150 + bands : 190;
  const isSmall = count <= 2 && (view === "cards" || view === "logs");
  if (isUpright)
    return (
      bands + (isSmall || (count <= 2 && view === "clock") ? 290 : count <= 3 && view !== "ring" ? 330 : 370)
    );
  if (isSmall) return clients.length > 2 ? 260 : 220;
  if (view === "ring") return count <= 8 ? 360 : 380;
  return count <= (view === "tree" ? 2 : 4) ? 330 : 380;
}
