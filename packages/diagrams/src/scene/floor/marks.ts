/** The boxes, texts and lines from which all views of a scene are drawn. Lengths are pixels. */
import { isolated } from "@lightcone/base";
import type { Point } from "../../space-time/drawing.ts";
import { tenth } from "../../space-time/frame.ts";
import { FILLED_SHARE, shortened, textWidth, typeSize, wrap } from "../../space-time/type-size.ts";
import { element, type SvgElement } from "../../svg/element.ts";

export type Box = { readonly x: number; readonly y: number; readonly width: number; readonly height: number };

export const middleOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });

export const boxAround = ({ x, y }: Point, width: number, height: number): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

export const grown = (box: Box, by: number): Box =>
  boxAround(middleOf(box), box.width + 2 * by, box.height + 2 * by);

export const overlaps = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

export const contains = (outer: Box, { x, y, width, height }: Box): boolean =>
  x >= outer.x && y >= outer.y && x + width <= outer.x + outer.width && y + height <= outer.y + outer.height;

export const clamp = (value: number, least: number, most: number): number =>
  Math.max(least, Math.min(most, value));

export const sizes = { small: 12.5, plain: 15, large: 19 } as const;
export type Size = keyof typeof sizes;

/** `textWidth` is generous enough for any font. Here, text goes in boxes that should look filled. */
const scaleOf = (size: Size) => (FILLED_SHARE * sizes[size]) / typeSize.name;

export const widthOf = (text: string, size: Size): number => textWidth(text, "name") * scaleOf(size);

/** A text must fit into a room that was computed from its own width. */
const ROUNDING = 0.01;

export const fitted = (text: string, width: number, size: Size): string =>
  shortened(text, (width + ROUNDING) / scaleOf(size), "name");

/** A text on lines of this width. If it needs more lines, the last one is shortened. */
export const wrapped = (text: string, width: number, size: Size, most = 2): string[] =>
  linesOf(text, width, size, most).map((line) => fitted(line, width, size));

/** Several lines all have the direction of the whole text, even if one of them has only Latin words. */
function linesOf(text: string, width: number, size: Size, most: number): readonly string[] {
  if (widthOf(text, size) + ROUNDING <= width) return [text];
  return wrap(isolated(text), width / scaleOf(size), "name", most);
}

/** Whether a text fits on these lines without being shortened. */
export const fitsOn = (lines: number, text: string, width: number, size: Size = "small"): boolean =>
  linesOf(text, width, size, lines).every((line) => fitted(line, width, size) === line);

/** A text with its middle, or with the class `lc-sc-left` its beginning, at a point. */
export const write = (text: string, { x, y }: Point, size: Size, look = ""): SvgElement =>
  element("text", { class: `lc-sc-${size} ${look}`.trim(), x: tenth(x), y: tenth(y + 0.34 * sizes[size]) }, [
    isolated(text),
  ]);

/** Lines of text around a point. */
export const writeLines = (lines: readonly string[], { x, y }: Point, size: Size, look = ""): SvgElement[] =>
  lines.map((line, place) =>
    write(line, { x, y: y + (place - (lines.length - 1) / 2) * (sizes[size] + 2) }, size, look),
  );

export const rectangle = ({ x, y, width, height }: Box, look: string, rx: number): SvgElement =>
  element("rect", {
    class: look,
    x: tenth(x),
    y: tenth(y),
    width: tenth(Math.max(0, width)),
    height: tenth(height),
    rx,
  });

export const circle = ({ x, y }: Point, r: number, look: string): SvgElement =>
  element("circle", { class: look, cx: tenth(x), cy: tenth(y), r });

export const pointIn = ({ x, y }: Point): string => `${tenth(x)} ${tenth(y)}`;

export const path = (d: string, look: string): SvgElement => element("path", { class: look, d });

export const line = (from: Point, to: Point, look: string): SvgElement =>
  path(`M${pointIn(from)}L${pointIn(to)}`, look);

export const group = (
  look: string,
  children: readonly (SvgElement | false | null | undefined)[],
): SvgElement =>
  element(
    "g",
    look === "" ? {} : { class: look },
    children.filter((child) => Boolean(child)) as SvgElement[],
  );

export const along = (from: Point, to: Point, share: number): Point => ({
  x: from.x + (to.x - from.x) * share,
  y: from.y + (to.y - from.y) * share,
});

export const distance = (a: Point, b: Point): number =>
  Math.sqrt((a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y));

/** The places of the texts that `write` has put into a drawing. */
export function textsIn({ tag, attributes, children }: SvgElement): (Box & { readonly text: string })[] {
  if (tag !== "text") return children.flatMap((child) => (typeof child === "string" ? [] : textsIn(child)));
  const text = children[0] as string;
  const look = String(attributes["class"]);
  const size = look.includes("lc-sc-small") ? "small" : look.includes("lc-sc-large") ? "large" : "plain";
  const width = widthOf(text, size);
  const x =
    Number(attributes["x"]) -
    (look.includes("lc-sc-left") ? 0 : look.includes("lc-sc-right") ? width : width / 2);
  return text === ""
    ? []
    : [{ text, x, y: Number(attributes["y"]) - 0.75 * sizes[size], width, height: 0.85 * sizes[size] }];
}
