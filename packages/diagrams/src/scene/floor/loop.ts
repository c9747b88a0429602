/** The way of a message that a node sends to itself. */
import { cos, sin } from "@lightcone/simulation/arithmetic";
import type { Point } from "../../space-time/drawing.ts";
import { type Box, boxAround, contains, middleOf, overlaps } from "./marks.ts";
import { crosses, type Route } from "./route.ts";

const sides: readonly Point[] = [
  { x: 0, y: -1 },
  { x: 0, y: 1 },
  { x: -1, y: 0 },
  { x: 1, y: 0 },
];

/** How far a loop reaches out, the best first. The last one fits into the margin of a frame. */
const REACHES = [30, 18, 6];
const HALF_WIDTH = 14;
/** The room that the dot of a message needs at the tip. */
const TIP = 11;
/** The room around the tip that links should leave, because labels travel on them. */
const CLEAR = 64;
const SEGMENTS = 8;

/** An arc out of a box and back, on a side that has room and, if possible, no link. */
export function loopAt(box: Box, obstacles: readonly Box[], links: readonly Route[], frame: Box): Route {
  const loops = REACHES.flatMap((reach) => sides.map((side) => arc(box, side, reach)));
  const costs = loops.map((loop) => {
    const tip = loop[SEGMENTS / 2]!;
    const dot = boxAround(tip, TIP, TIP);
    if (!contains(frame, dot)) return 3;
    if (obstacles.some((other) => overlaps(other, dot))) return 2;
    return Number(links.some((link) => crosses(link, boxAround(tip, CLEAR, CLEAR))));
  });
  return loops[costs.indexOf(Math.min(...costs))]!;
}

function arc(box: Box, side: Point, reach: number): Route {
  const { x, y } = middleOf(box);
  return Array.from({ length: SEGMENTS + 1 }, (_, index) => {
    const angle = (Math.PI * index) / SEGMENTS;
    const out = reach * sin(angle);
    const aside = HALF_WIDTH * cos(angle);
    return {
      x: x + side.x * (box.width / 2 + out) + side.y * aside,
      y: y + side.y * (box.height / 2 + out) - side.x * aside,
    };
  });
}
