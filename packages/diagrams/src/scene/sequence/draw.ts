/** The marks of a sequence diagram. */
import type { Point } from "../../space-time/drawing.ts";
import type { SvgElement } from "../../svg/element.ts";
import { endOfPause } from "../../cluster/condition.ts";
import { actorClass } from "../floor/colors.ts";
import {
  along,
  circle,
  distance,
  group,
  line,
  middleOf,
  path,
  pointIn,
  rectangle,
  type Size,
  writeLines,
} from "../floor/marks.ts";
import type { Staging } from "../staging.ts";
import type { Column, Columns } from "./columns.ts";
import { type Diagram, LOOP, type PlacedArrow, type PlacedRow } from "./layout.ts";

export function drawActor(
  staging: Staging,
  { nameSize }: Columns,
  { node, x, name, head }: Column,
  bottom: number,
): SvgElement {
  const isServer = node !== null && staging.servers.includes(node);
  return group(isServer ? actorClass(staging, node) : "lc-sc-client", [
    line({ x, y: head.y + head.height }, { x, y: bottom }, "lc-sq-life"),
    rectangle(head, "lc-sc-disc", isServer ? 6 : 13),
    ...writeLines(name, middleOf(head), nameSize, "lc-sc-initial"),
    node === staging.focus?.culprit && drawBlame(head),
  ]);
}

/** A red frame around an actor's name, with a cross at its corner. */
function drawBlame({ x, y, width, height }: Column["head"]): SvgElement {
  const corner = { x: x + width, y: y + height };
  return group("lc-sq-culprit", [
    rectangle({ x: x - 2, y: y - 2, width: width + 4, height: height + 4 }, "", 8),
    circle(corner, 7, ""),
    path(`M${pointIn(corner)}m-3 -3l6 6m0 -6l-6 6`, ""),
  ]);
}

/** The stretch that a row begins: an outage on its actor's line, or a wall between two lines. */
export function drawStretch(
  { execution }: Staging,
  { rows, columns, walls }: Diagram,
  { row, y }: PlacedRow,
  bottom: number,
): SvgElement | null {
  const until = (ends: (later: PlacedRow["row"]) => boolean) =>
    Math.min(bottom, rows.find((later) => later.y > y && ends(later.row))?.y ?? bottom);
  if (row.kind === "cut") {
    const wall = walls.get(row.cut) ?? null;
    if (wall === null || row.isEnd) return null;
    const end = until((later) => later.kind === "cut" && later.cut === row.cut);
    return rectangle({ x: wall - 6, y, width: 12, height: end - y }, "lc-band", 0);
  }
  if (row.kind !== "mark" || (row.mark.kind !== "crash" && row.mark.kind !== "pause")) return null;
  const end = until((later) =>
    row.mark.kind === "pause"
      ? later.micros >= endOfPause(execution, row.event!)
      : later.kind === "mark" && later.node === row.node,
  );
  const x = columns.xOf(row.node);
  return group("", [
    line({ x, y }, { x, y: end }, "lc-sq-erased"),
    line({ x, y }, { x, y: end }, "lc-sq-down"),
  ]);
}

export function drawArrow(staging: Staging, { arrow, from, to }: PlacedArrow): SvgElement {
  const { end, weight, isWrong } = arrow;
  const isLoop = arrow.from === arrow.to;
  const corner = isLoop ? { x: to.x + LOOP.width, y: to.y } : from;
  const length = 8 + 2 * weight;
  const before = (by: number) => along(to, corner, by / (distance(to, corner) || 1));
  const tip = end === "vain" ? before(7) : to;
  const turns = isLoop ? `h${LOOP.width}v${LOOP.height}` : "";
  const isCrossed = end === "lost" || end === "vain";
  const shaft = `M${pointIn(from)}${turns}L${pointIn(isCrossed ? tip : before(length))}`;
  return group(isWrong ? "lc-sq-wrong" : actorClass(staging, arrow.from), [
    path(
      shaft,
      `lc-sq-arrow${weight > 0 ? ` lc-sq-weight-${weight}` : ""}${end === "open" ? " lc-sq-open" : ""}`,
    ),
    isCrossed
      ? path(`M${pointIn(tip)}m-5 -5l10 10m0 -10l-10 10`, "lc-sc-tear")
      : path(
          headPath(before(1), before(1 + length), 0.5 + weight / 10),
          end === "open" ? "lc-sq-arrow" : "lc-sc-head",
        ),
  ]);
}

/** A triangle from the middle of its base to its tip. */
function headPath(tip: Point, base: Point, spread: number): string {
  const aside = (side: number) =>
    pointIn({ x: base.x + side * spread * (tip.y - base.y), y: base.y - side * spread * (tip.x - base.x) });
  return `M${aside(1)}L${pointIn(tip)}L${aside(-1)}z`;
}

export function drawText(staging: Staging, size: Size, { row, text }: PlacedRow): SvgElement | null {
  if (text === null) return null;
  const lines = (own: Size, look: string) => writeLines(text.lines, middleOf(text.box), own, look);
  if ("arrows" in row) {
    const { from, isWrong } = row.arrows[0]!;
    const isShared = row.arrows.some((arrow) => arrow.from !== from);
    const color = isWrong ? "lc-sq-wrong" : isShared ? "" : actorClass(staging, from);
    return group(color, lines(size, "lc-sq-label"));
  }
  if (row.kind === "state")
    return group(`lc-sq-state lc-sq-${row.tone} ${actorClass(staging, row.node)}`, [
      rectangle(text.box, "", 6),
      ...lines(row.tone === "first" ? "small" : size, ""),
    ]);
  if (row.kind === "failure")
    return group("lc-sq-state lc-sq-harm", [rectangle(text.box, "", 6), ...lines("small", "")]);
  if (row.kind === "gst") {
    const { x, width } = text.box;
    const { y } = middleOf(text.box);
    return group("", [line({ x, y }, { x: x + width, y }, "lc-sq-gst"), ...lines("small", "lc-sq-label")]);
  }
  if (row.kind === "mark") {
    const isBad = row.mark.kind === "crash" || row.mark.kind === "no answer";
    return group(`lc-sq-mark ${isBad ? "lc-sq-wrong" : actorClass(staging, row.node)}`, [
      rectangle(text.box, "", 9),
      ...lines("small", ""),
    ]);
  }
  const isBad = row.kind === "cut" && !row.isEnd;
  return group("lc-sq-aside", [rectangle(text.box, "", 4), ...lines("small", isBad ? "lc-sc-bad" : "")]);
}
