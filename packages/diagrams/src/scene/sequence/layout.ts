/** Places the rows of a sequence diagram. Each goes as high as it can, below the earlier ones and clear of them. */
import type { ExecutionCut } from "@lightcone/simulation";
import type { Point } from "../../space-time/drawing.ts";
import { severs } from "../../space-time/held.ts";
import { type Box, boxAround, clamp, type Size, sizes, widthOf, wrapped } from "../floor/marks.ts";
import type { Staging } from "../staging.ts";
import type { Arrow } from "./arrows.ts";
import type { Columns } from "./columns.ts";
import { cutWords, sidesOf, wallOf } from "./cuts.ts";
import { isInPlay } from "./messages.ts";
import type { Row } from "./rows.ts";

/** Lines of text, and the box that they fill. */
export type Text = { readonly lines: readonly string[]; readonly box: Box };

export type PlacedRow = { readonly row: Row; readonly y: number; readonly text: Text | null };

export type PlacedArrow = { readonly arrow: Arrow; readonly from: Point; readonly to: Point };

export type Diagram = {
  readonly columns: Columns;
  readonly size: Size;
  /** The lower edge of the actors' names. */
  readonly top: number;
  readonly height: number;
  readonly rows: readonly PlacedRow[];
  readonly arrows: readonly PlacedArrow[];
  readonly walls: ReadonlyMap<ExecutionCut, number | null>;
};

/** The distances between two arrows (usually, under one label, and where a finger must hit one), and to anything else that is later. */
const APART = { usual: 9, bundled: 7, inPlay: 24, later: 11 };
/** The size of the arrow of a message that a node sends to itself. */
export const LOOP = { width: 20, height: 9 };

export const lineHeight = (size: Size): number => sizes[size] + 2;

/** The size of the text, and the space that is added between rows. */
export type Density = { readonly size: Size; readonly air: number };

export function layOutRows(
  staging: Staging,
  rows: readonly Row[],
  columns: Columns,
  { size, air }: Density,
): Diagram {
  const nameLines = Math.max(...columns.all.map(({ name }) => name.length));
  const top = 19 + nameLines * lineHeight(columns.nameSize);
  const all = rows.flatMap((row) => ("arrows" in row ? row.arrows : []));
  const walls = new Map(staging.execution.cuts.map((cut) => [cut, wallOf(staging, columns, all, cut)]));
  const setting = { staging, columns, size, walls };
  const taken: Box[] = [{ x: 0, y: 0, width: columns.width, height: top + 2 }];
  const departures = new Map<Arrow, Point>();
  const arrows: PlacedArrow[] = [];
  const placed: PlacedRow[] = [];
  let reached = top;
  let lastArrow = -Infinity;

  /** The highest place that keeps a row after the earlier ones. */
  function leastFor(row: Row): number {
    // The first states are no events, so they need not keep an order.
    if (row.kind === "state" && row.tone === "first") return top;
    if (!("arrows" in row) && row.kind !== "arrival")
      return row.micros === placed.at(-1)?.row.micros ? reached : reached + APART.later + air;
    const isTapped = "arrows" in row && isInPlay(staging, row.arrows[0]!.envelope);
    return Math.max(reached + 2 + air, lastArrow + (isTapped ? APART.inPlay : APART.usual) + 2 * air);
  }

  for (const row of rows) {
    const text = textOf(setting, row);
    const ways = "arrows" in row ? waysOf(setting, row.arrows) : [];
    const boxes = [...(text ? [text.box] : []), ...roomFor(setting, row, ways)];
    const y = Math.max(leastFor(row), ...boxes.map((box) => clearance(taken, box) + air));
    const lowered = <Shape extends Point>(shape: Shape): Shape => ({ ...shape, y: shape.y + y });
    taken.push(...boxes.map(lowered));
    placed.push({ row, y, text: text && { ...text, box: lowered(text.box) } });
    for (const { arrow, from, to } of ways)
      if (row.kind === "departure") departures.set(arrow, lowered(from));
      else arrows.push({ arrow, from: lowered(from), to: lowered(to) });
    if (row.kind === "arrival") {
      const { arrow } = row;
      arrows.push({ arrow, from: departures.get(arrow)!, to: { x: columns.xOf(arrow.to), y } });
    }
    reached = Math.max(reached, y + Math.max(0, ...ways.map(({ to }) => to.y)));
    if (ways.length > 0 || row.kind === "arrival") lastArrow = reached;
  }
  const height = Math.ceil(Math.max(top + 30, ...taken.map((box) => box.y + box.height))) + 12 + air;
  arrows.sort((a, b) => a.arrow.envelope - b.arrow.envelope);
  return { columns, size, top, height, rows: placed, arrows, walls };
}

/** How far a box must go down to be below all the boxes above it. */
function clearance(taken: readonly Box[], { x, y, width }: Box): number {
  const above = taken.filter((box) => box.x < x + width + 6 && x < box.x + box.width + 6);
  return Math.max(...above.map((box) => box.y + box.height)) + 2 - y;
}

type Setting = Pick<Diagram, "columns" | "size" | "walls"> & { readonly staging: Staging };

/** The arrows of a row as level ones, from 0 down. Those that go to different sides can share their height. */
function waysOf(setting: Setting, arrows: readonly Arrow[]): PlacedArrow[] {
  const { xOf } = setting.columns;
  const sideOf = ({ from, to }: Arrow) => xOf(from) <= xOf(to);
  const isBroadcast = arrows.every(({ from }) => from === arrows[0]!.from);
  return arrows.map((arrow, place) => {
    const earlier = arrows.slice(0, place).filter((other) => !isBroadcast || sideOf(other) === sideOf(arrow));
    const y = earlier.reduce((sum, { from, to }) => sum + APART.bundled + (from === to ? LOOP.height : 0), 0);
    const drop = arrow.from === arrow.to ? LOOP.height : 0;
    return { arrow, from: { x: xOf(arrow.from), y }, to: { x: tipOf(setting, arrow), y: y + drop } };
  });
}

/** A message that does not arrive ends at the wall that stops it, or shortly before its receiver. */
function tipOf({ staging, columns, walls }: Setting, { envelope, from, to, end }: Arrow): number {
  const { xOf, gap } = columns;
  if (end !== "lost" && end !== "open") return xOf(to);
  const sent = staging.execution.envelopes[envelope]!;
  const stops = ([cut, wall]: [ExecutionCut, number | null]) =>
    wall !== null && severs(cut, sent) && sent.sentAt >= cut.since && sent.sentAt < (cut.until ?? Infinity);
  return [...walls].find(stops)?.[1] ?? xOf(to) - Math.sign(xOf(to) - xOf(from)) * Math.max(16, 0.22 * gap);
}

/** The space that the lines of a row need. A slanting arrow has only its ends for itself. */
function roomFor({ columns }: Setting, row: Row, ways: readonly PlacedArrow[]): Box[] {
  if (row.kind === "arrival") return [boxAround({ x: columns.xOf(row.arrow.to), y: 0 }, 24, 12)];
  return ways.map(({ arrow, from, to }) => {
    const reach = arrow.from === arrow.to ? LOOP.width : to.x - from.x;
    const width = Math.min(Math.abs(reach), row.kind === "departure" ? columns.gap / 2 : Infinity);
    const half = arrow.end === "lost" || arrow.end === "vain" ? 6 : 3 + arrow.weight;
    return {
      x: reach < 0 ? from.x - width : from.x,
      y: from.y - half,
      width,
      height: to.y - from.y + 2 * half,
    };
  });
}

/** The text of a row, around the height 0. */
function textOf(setting: Setting, row: Row): Text | null {
  const { staging, columns, size, walls } = setting;
  const { xOf, gap } = columns;
  const around = (xs: readonly number[], words: string) => {
    const lines = wrapped(words, columns.width - columns.left - 24, "small");
    return boxed(columns, lines, "small", { x: (Math.min(...xs) + Math.max(...xs)) / 2, y: 0 }, 4, 2);
  };
  switch (row.kind) {
    case "arrows":
    case "departure":
      return labelOf(setting, row.arrows, row.kind === "departure");
    case "arrival":
      return null;
    case "state": {
      const [first, ...rest] = row.texts;
      const texts = [row.tone === "harm" ? `✗ ${first}` : first!, ...rest];
      const most = clamp(row.tone === "first" ? gap - 8 : 2 * gap - 36, 104, 300);
      const own = row.tone === "first" ? "small" : size;
      const joined = texts.join(" · ");
      const lines =
        widthOf(joined, own) <= most ? [joined] : texts.flatMap((text) => wrapped(text, most, own));
      return boxed(columns, lines, own, { x: xOf(row.node), y: 0 }, 7, 2);
    }
    case "mark":
      return boxed(
        columns,
        wrapped(row.mark.text, Math.max(gap, 130), "small"),
        "small",
        { x: xOf(row.node), y: 0 },
        7,
        2,
      );
    case "wait":
    case "fold":
      return around(row.nodes.map(xOf), row.kind === "fold" ? `⋮ ${row.text}` : row.text);
    case "cut": {
      const wall = walls.get(row.cut) ?? null;
      if (wall !== null) return around([wall], staging.t(row.isEnd ? "repaired" : "partition"));
      const xs = sidesOf(columns, row.cut).flat();
      return around(xs.length > 0 ? xs : [columns.width / 2], cutWords(staging, row.cut, row.isEnd));
    }
  }
}

/** A label lies above the first stretch of its arrow, where the sender is plain. A long one may pass the next line. */
function labelOf({ columns, size }: Setting, arrows: readonly Arrow[], isSlanting: boolean): Text {
  const { xOf, gap, width, left } = columns;
  const { from, to, label, remark, isWrong } = arrows.find((arrow) => arrow.from !== arrow.to) ?? arrows[0]!;
  const words = `${isWrong ? "✗ " : ""}${label}${remark === "" ? "" : ` (${remark})`}`;
  const side = xOf(to) < xOf(from) ? -1 : 1;
  const room = Math.min(Math.abs(xOf(to) - xOf(from)) + Math.max(gap / 2, 60), width - left - 12);
  const lines = wrapped(words, Math.max(room, 120), size);
  const half = Math.max(...lines.map((line) => widthOf(line, size))) / 2;
  const away = from === to || isSlanting ? half + 8 : Math.max(gap / 2, Math.min(half + 6, room / 2));
  const y = -3 - arrows[0]!.weight - (lines.length * lineHeight(size)) / 2;
  return boxed(columns, lines, size, { x: xOf(from) + side * away, y }, 0, 0);
}

/** The box of a text with some padding, as near a point as the frame allows. */
function boxed(
  { left, width }: Columns,
  lines: readonly string[],
  size: Size,
  { x, y }: Point,
  across: number,
  down: number,
): Text {
  const half = Math.max(...lines.map((line) => widthOf(line, size))) / 2 + across;
  const middle = { x: clamp(x, left + half + 3, width - half - 3), y };
  return { lines, box: boxAround(middle, 2 * half, lines.length * lineHeight(size) + 2 * down) };
}
