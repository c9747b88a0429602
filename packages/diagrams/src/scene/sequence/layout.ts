/** Places the rows of a sequence diagram. Each goes as high as it can, below the earlier ones and clear of them. */
import type { ExecutionCut } from "@lightcone/simulation";
import { severs } from "@lightcone/simulation/parts";
import type { Point } from "../../space-time/drawing.ts";
import { type Box, boxAround, type Size } from "../floor/marks.ts";
import type { Staging } from "../staging.ts";
import type { Arrow } from "./arrows.ts";
import type { Columns } from "./columns.ts";
import { isSentDuring, wallOf } from "./cuts.ts";
import { isInPlay } from "./messages.ts";
import type { Row } from "./rows.ts";
import { levelsOf, type RunRows } from "./shared-rows.ts";
import { type Text, textOf } from "./texts.ts";
import { withClearLabels } from "./clear-labels.ts";

export type PlacedRow = { readonly row: Row; readonly y: number; readonly text: Text | null };

export type PlacedArrow = { readonly arrow: Arrow; readonly from: Point; readonly to: Point };

export type Diagram = {
  readonly columns: Columns;
  readonly size: Size;
  readonly height: number;
  readonly rows: readonly PlacedRow[];
  readonly arrows: readonly PlacedArrow[];
  readonly walls: ReadonlyMap<ExecutionCut, number | null>;
};

/** The distances between two arrows (usually, under one label, and where a finger must hit one), and to anything else that is later. */
const APART = { usual: 9, bundled: 7, inPlay: 24, later: 11 };
/** The size of the arrow of a message that a node sends to itself. */
export const LOOP = { width: 20, height: 9 };
/** The least height by which the arrow of a delayed message falls. */
const FALL = 20;

/** The size of the text, and the space that is added between rows. */
export type Density = { readonly size: Size; readonly air: number };

type ArrangedRun = RunRows & { readonly columns: Columns };

/** The diagram of each run. A row that several runs have goes as high as it can in all of them. */
export function layOutRows(runs: readonly ArrangedRun[], density: Density): Diagram[] {
  const sheets = runs.map((run) => sheetFor(run, density));
  const ordered = runs.map(({ staging, rows, columns }) => ({ staging, rows: staggered(rows, columns) }));
  for (const level of levelsOf(ordered)) {
    const shapes = [...level].map(([run, row]) => sheets[run]!.shapeOf(row));
    const y = Math.max(...shapes.map(({ least }) => least));
    for (const { placeAt } of shapes) placeAt(y);
  }
  return sheets.map(({ finished }) => finished());
}

/** A diagram that gets its rows one after the other. */
function sheetFor({ staging, rows, columns }: ArrangedRun, { size, air }: Density) {
  const { top } = columns;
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
    if (isFirstState(row)) return top;
    if (!("arrows" in row) && row.kind !== "arrival")
      return row.micros === placed.at(-1)?.row.micros ? reached : reached + APART.later + air;
    const isTapped = "arrows" in row && isInPlay(staging, row.arrows[0]!.envelope);
    const fallen = row.kind === "arrival" && row.arrow.isDelayed ? departures.get(row.arrow)!.y + FALL : 0;
    const apart = isTapped ? APART.inPlay : APART.usual;
    return Math.max(fallen, reached + 2 + air, lastArrow + apart + 2 * air);
  }

  function shapeOf(row: Row) {
    const text = textOf(setting, row);
    const ways = "arrows" in row ? waysOf(setting, row.arrows) : [];
    const boxes = [...(text ? [text.box] : []), ...roomFor(setting, row, ways)];
    const least = Math.max(leastFor(row), ...boxes.map((box) => clearance(taken, box) + air));
    return { least, placeAt: (y: number) => place({ row, y, text }, ways, boxes) };
  }

  function place({ row, y, text }: PlacedRow, ways: readonly PlacedArrow[], boxes: readonly Box[]): void {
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

  function finished(): Diagram {
    const height = Math.ceil(Math.max(top + 30, ...taken.map((box) => box.y + box.height))) + 12 + air;
    arrows.sort((a, b) => a.arrow.envelope - b.arrow.envelope);
    return { columns, size, height, rows: withClearLabels(placed, arrows), arrows, walls };
  }
  return { shapeOf, finished };
}

const isFirstState = (row: Row): row is Extract<Row, { kind: "state" }> =>
  row.kind === "state" && row.tone === "first";

/** The first states of every other actor come first. If neighbors have no room side by side, they then need only two rows. */
function staggered(rows: readonly Row[], { all }: Columns): Row[] {
  const turnOf = (row: Row) => (isFirstState(row) ? all.findIndex(({ node }) => node === row.node) % 2 : 2);
  return rows.toSorted((a, b) => turnOf(a) - turnOf(b));
}

/** How far a box must go down to be below all the boxes above it. */
function clearance(taken: readonly Box[], { x, y, width }: Box): number {
  const above = taken.filter((box) => box.x < x + width + 6 && x < box.x + box.width + 6);
  return Math.max(...above.map((box) => box.y + box.height)) + 2 - y;
}

export type Setting = Pick<Diagram, "columns" | "size" | "walls"> & { readonly staging: Staging };

/** The arrows of a row as level ones, from 0 down. Those that slant, or that go to different sides, can share their height. */
function waysOf(setting: Setting, arrows: readonly Arrow[]): PlacedArrow[] {
  const { xOf } = setting.columns;
  const sideOf = ({ from, to }: Arrow) => xOf(from) <= xOf(to);
  const isBroadcast = arrows.every(({ from }) => from === arrows[0]!.from);
  return arrows.map((arrow, place) => {
    const earlier = arrows
      .slice(0, place)
      .filter((other) => other.isLevel && (!isBroadcast || sideOf(other) === sideOf(arrow)));
    const y = earlier.reduce((sum, other) => sum + APART.bundled + dropOf(other), 0);
    return { arrow, from: { x: xOf(arrow.from), y }, to: { x: tipOf(setting, arrow), y: y + dropOf(arrow) } };
  });
}

/** How far an arrow falls within its own row. A delayed message that is still on its way has no row for its arrival. */
function dropOf({ from, to, end, isDelayed }: Arrow): number {
  if (from === to) return LOOP.height;
  return isDelayed && end === "open" ? FALL : 0;
}

/** A message that does not arrive ends at the wall that stops it, or shortly before its receiver. */
function tipOf({ staging, columns, walls }: Setting, { envelope, from, to, end }: Arrow): number {
  const { xOf, gap } = columns;
  if (end !== "lost" && end !== "open") return xOf(to);
  const sent = staging.execution.envelopes[envelope]!;
  const stops = ([cut, wall]: [ExecutionCut, number | null]) =>
    wall !== null && severs(cut, sent) && isSentDuring(cut, sent);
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
