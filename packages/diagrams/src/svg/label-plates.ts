import type { Label } from "../space-time/drawing.ts";
import { tenth } from "../space-time/frame.ts";
import { lines, moved } from "../space-time/path.ts";
import { box } from "../space-time/shapes.ts";
import { textWidth, typeSize } from "../space-time/type-size.ts";
import { element, type SvgElement } from "./element.ts";

/** `textWidth` is generous, and a plate that is too wide would cut the lines beside its label. */
const WIDTH_SHARE = 0.92;

/** Patches of paper behind the labels, which interrupt every line. A halo alone lets a line show between the letters. */
export const labelPlates = (labels: readonly Label[]): SvgElement =>
  element("path", { class: "lc-plates", d: labels.map(outlineOf).join(" ") });

function outlineOf({ text, at, direction: { cosine, sine } }: Label): string {
  const read = { x: cosine, y: sine };
  const middle = moved(at, read, 0, 0.3 * typeSize.label);
  const corners = box(middle, WIDTH_SHARE * textWidth(text, "label") + 2, typeSize.label + 2, read);
  return `${lines(corners.map(({ x, y }) => ({ x: tenth(x), y: tenth(y) })))}Z`;
}
