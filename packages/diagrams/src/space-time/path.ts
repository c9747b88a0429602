import type { Point } from "./drawing.ts";
import { tenth } from "./frame.ts";

/** A path of straight lines. */
export function lines(points: readonly Point[]): string {
  return points.map(({ x, y }, i) => `${i === 0 ? "M" : "L"}${tenth(x)} ${tenth(y)}`).join(" ");
}

/**
 * A path that starts at a point and repeats these steps in turn. It uses relative commands, so all zigzags of a drawing
 * have the same text, which compresses well.
 */
export function zigzag(from: Point, steps: readonly Point[], count: number): string {
  const written = steps.map(({ x, y }) => `l${tenth(x)} ${tenth(y)}`);
  return `M${tenth(from.x)} ${tenth(from.y)}${Array.from({ length: count }, (_, i) => written[i % steps.length]).join("")}`;
}

/** The unit vector from one point to another; it points to the right if they coincide. */
export function direction(from: Point, to: Point): Point {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = Math.sqrt(dx * dx + dy * dy);
  return length === 0 ? { x: 1, y: 0 } : { x: dx / length, y: dy / length };
}

export function distance(from: Point, to: Point): number {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  return Math.sqrt(dx * dx + dy * dy);
}

/** The position `forward` pixels ahead of `point` in a direction, and `left` pixels to the left. */
export function moved(point: Point, toward: Point, forward: number, left = 0): Point {
  return {
    x: point.x + toward.x * forward + toward.y * left,
    y: point.y + toward.y * forward - toward.x * left,
  };
}
