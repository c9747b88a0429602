/** Moves the labels of level arrows out of the way of slanting ones. */
import { type Box, grown, overlaps } from "../floor/marks.ts";
import type { PlacedArrow, PlacedRow } from "./layout.ts";

/** The distance between two places that are tried. */
const STRIDE = 10;

export function withClearLabels(rows: readonly PlacedRow[], arrows: readonly PlacedArrow[]): PlacedRow[] {
  const slanting = arrows.filter(({ arrow }) => !arrow.isLevel);
  const crossings = (box: Box) => slanting.filter((one) => passesThrough(one, box)).length;
  const result = [...rows];
  for (const [place, placed] of rows.entries()) {
    const { row, text } = placed;
    if (row.kind !== "arrows" || text === null || crossings(text.box) === 0) continue;
    const { from, to } = arrows.find(({ arrow }) => arrow === row.arrows[0])!;
    const others = result.flatMap((other) =>
      other === placed || other.text === null ? [] : grown(other.text.box, 2),
    );
    const left = Math.min(from.x, to.x) + 12;
    const right = Math.max(from.x, to.x) - 12 - text.box.width;
    const tried = Array.from({ length: Math.max(0, 1 + (right - left) / STRIDE) }, (_, step) => ({
      ...text.box,
      x: left + step * STRIDE,
    }));
    const free = tried.filter((box) => !others.some((other) => overlaps(box, other)));
    const cost = (box: Box) => 1_000 * crossings(box) + Math.abs(box.x - text.box.x);
    const box = free.reduce((best, one) => (cost(one) < cost(best) ? one : best), text.box);
    result[place] = { ...placed, text: { ...text, box } };
  }
  return result;
}

function passesThrough({ from, to }: PlacedArrow, { x, y, width, height }: Box): boolean {
  const upper = Math.max(y, from.y);
  const lower = Math.min(y + height, to.y);
  const xs = [upper, lower].map((at) => from.x + ((to.x - from.x) * (at - from.y)) / (to.y - from.y));
  return upper < lower && Math.min(...xs) < x + width && Math.max(...xs) > x;
}
