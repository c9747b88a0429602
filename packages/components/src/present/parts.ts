/** Divides a slide that is too tall into parts, between its pictures, paragraphs, items, rows or lines of code. */
import { hasOwnText } from "./outline.ts";
import { paginate } from "./paginate.ts";

/** These appear again on every part of their parent. */
const repeated = "thead, figcaption, summary, .lc-controls, .lc-measure-name, .lc-old-output, .lc-wrong";
const undivided = `p, tr, svg, .line, [data-line], .katex-display, .lc-figure, .lc-viewer-picture, .lc-stage,
  .lc-chart-view, .lc-cluster, .lc-editor, .lc-print`;

/** `room` is the available height in pixels of the screen. There is always at least one part. */
export function partsOf(blocks: readonly Element[], room: number): Element[][] {
  const pieces = blocks.flatMap((block) => piecesOf(block, room, 0));
  return paginate(pieces, room).map((page) => page.map(({ element }) => element));
}

type Piece = { element: Element; top: number; bottom: number; overhead: number };

const heightOf = (element: Element) => element.getBoundingClientRect().height;

function piecesOf(element: Element, room: number, overhead: number): Piece[] {
  const { top, bottom, height } = element.getBoundingClientRect();
  const whole = [{ element, top, bottom, overhead }];
  // The captions of a guided run often speak of the states below its diagram, which is worth smaller type.
  const limit = element.matches(".lc-viewer:has(.lc-guide)") ? 1.1 * room : room;
  const fits = height + overhead <= limit && !element.matches("ul, ol");
  if (fits || element.matches(undivided) || hasOwnText(element)) return whole;
  const children = [...element.children].filter(
    (child) => !child.matches(".lc-unseen") && heightOf(child) > 0,
  );
  const more = children.reduce(
    (sum, child) => sum + (child.matches(repeated) ? heightOf(child) : 0),
    overhead,
  );
  const pieces = children.flatMap((child) => (child.matches(repeated) ? [] : piecesOf(child, room, more)));
  return pieces.length > 0 ? pieces : whole;
}
