import type { Point } from "./drawing.ts";

/** A convex outline: a rotated box, or a line of two points. */
export type Shape = readonly Point[];

/** The outline of a box around its center, rotated to the reading direction. */
export function box(
  middle: Point,
  width: number,
  height: number,
  { x: cosine, y: sine }: Point = { x: 1, y: 0 },
): Shape {
  const corner = (right: number, down: number): Point => ({
    x: middle.x + (right * width * cosine - down * height * sine) / 2,
    y: middle.y + (right * width * sine + down * height * cosine) / 2,
  });
  return [corner(-1, -1), corner(1, -1), corner(1, 1), corner(-1, 1)];
}

/** The bounding box of a shape. */
export type Extent = {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
};

export function extentOf(shape: Shape): Extent {
  let left = Infinity;
  let top = Infinity;
  let right = -Infinity;
  let bottom = -Infinity;
  for (let at = 0; at < shape.length; at++) {
    const { x, y } = shape[at]!;
    left = Math.min(left, x);
    top = Math.min(top, y);
    right = Math.max(right, x);
    bottom = Math.max(bottom, y);
  }
  return { left, top, right, bottom };
}

export function meet(a: Extent, b: Extent): boolean {
  return a.left <= b.right && b.left <= a.right && a.top <= b.bottom && b.top <= a.bottom;
}

/** Whether two convex shapes share a point. If they do not, the normal of some side separates them. */
export function overlap(a: Shape, b: Shape): boolean {
  return !isSeparatedBySide(a, b) && !isSeparatedBySide(b, a);
}

/** Uses indices, because a picture is drawn before the engine has optimized iterators away. */
function isSeparatedBySide(a: Shape, b: Shape): boolean {
  for (let at = 0; at < a.length; at++) {
    const from = a[(at === 0 ? a.length : at) - 1]!;
    const to = a[at]!;
    // The normal of this side; a side of length zero has none.
    const nx = from.y - to.y;
    const ny = to.x - from.x;
    if (nx === 0 && ny === 0) continue;
    if (isBefore(a, b, nx, ny) || isBefore(b, a, nx, ny)) return true;
  }
  return false;
}

/** Whether all points of `a` come before all points of `b` in a direction. */
function isBefore(a: Shape, b: Shape, dx: number, dy: number): boolean {
  let high = -Infinity;
  for (let at = 0; at < a.length; at++) high = Math.max(high, a[at]!.x * dx + a[at]!.y * dy);
  for (let at = 0; at < b.length; at++) if (!(high < b[at]!.x * dx + b[at]!.y * dy)) return false;
  return true;
}
