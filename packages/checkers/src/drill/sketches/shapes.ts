/** The parts that most sketches need. */
import { checkedOptions } from "@lightcone/simulation/parts";
import type { Shape } from "../data.ts";

type Point = { readonly x: number; readonly y: number };
type Style<Kind, Given extends string> = Partial<Omit<Extract<Shape, { kind: Kind }>, "kind" | Given>>;

/**
 * The shapes of a box with a text, which may have several lines. By default, the box fits one letter.
 *
 * @example
 * const _shapes = labeledBox("cache\n20 ms", { x: 60, y: 30, width: 100, height: 48, tone: 0 });
 * sketch({ description: "The cache takes 20 ms.", wide: { width: 120, height: 60, shapes: _shapes } });
 */
export function labeledBox(label: string, box: Point & Style<"box", "x" | "y">): Shape[] {
  checkedOptions("labeledBox", box, {
    x: "number",
    y: "number",
    fill: ["solid", "light", "paper"],
    tone: "any",
    isDashed: "flag",
    width: "number",
    height: "number",
  });
  const lines = label.split("\n");
  const texts = lines.map((text, line): Shape => ({
    kind: "text",
    x: box.x,
    y: box.y + 18 * line - 9 * (lines.length - 1),
    text,
    size: 14,
    isBold: box.fill === "solid" || (line === 0 && lines.length > 1),
    ...(box.fill === "solid" && { tone: "paper" }),
  }));
  return [{ kind: "box", width: 28, height: 28, fill: "paper", ...box }, ...texts];
}

/**
 * The shape of a straight line or an arrow.
 *
 * @example
 * const _arrow = lineBetween({ x: 10, y: 20 }, { x: 110, y: 20 }, { hasArrow: true });
 * sketch({ description: "An arrow.", wide: { width: 120, height: 40, shapes: [_arrow] } });
 */
export const lineBetween = (from: Point, to: Point, style: Style<"line", "points"> = {}): Shape => {
  checkedOptions("lineBetween", style, {
    fill: ["solid", "light", "paper"],
    tone: "any",
    isDashed: "flag",
    hasArrow: "flag",
  });
  return {
    kind: "line",
    points: [from, to].map(({ x, y }) => [x, y] as const),
    ...style,
  };
};

// Engines differ in Math.sin and Math.cos, so a point turns by one degree at a time.
const degree = { sin: 0.0174524064, cos: 0.9998476952 };

/** The point after a share of a full turn, clockwise from the top. */
export function onCircle(center: Point, radius: number, share: number): Point {
  let at = { x: 0, y: -radius };
  for (let turned = 0; turned < Math.round(360 * share); turned++)
    at = { x: at.x * degree.cos - at.y * degree.sin, y: at.x * degree.sin + at.y * degree.cos };
  return { x: Math.round(center.x + at.x), y: Math.round(center.y + at.y) };
}
