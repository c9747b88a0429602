/** Divides a slide that is too tall into parts, between its pictures, paragraphs, items, rows or lines of code. */
import { hasOwnText, isLeadIn } from "./outline.ts";
import { type Extent, paginate } from "./paginate.ts";

/** These appear again on every part of their parent. */
const repeated = `thead, figcaption, summary, .lc-controls, .lc-frame-inputs, .lc-frame-bar, .lc-origin,
  .lc-old-output, .lc-wrong`;
const undivided = `p, tr, svg, .line, [data-line], .katex-display, .lc-figure, .lc-scene, .lc-stage,
  .lc-chart-view, .lc-editor, .lc-print, .lc-cycle`;

/** A screen full of sentences is hard to read, so prose fills only this share of the room. */
const proseShare = 0.8;

/** `room` is the available height in pixels of the screen. There is always at least one part. */
export function partsOf(blocks: readonly Element[], room: number): Element[][] {
  const pieces = blocks.flatMap((block) => piecesOf(block, room, 0));
  const isProse = pieces.every(
    ({ element }) => element.matches("p, li") && !element.closest("section, [data-slide]"),
  );
  const parts = paginate(pieces, isProse ? proseShare * room : room).map((page) =>
    page.map(({ element }) => element),
  );
  parts.forEach((part, place) => {
    if (part.length > 1 && isLeadIn(part.at(-1)!)) parts[place + 1]?.unshift(part.pop()!);
  });
  return withInputs(parts, blocks);
}

/** Every part keeps the inputs of its cell in view, also a second picture or an author's drawing after the cell. */
function withInputs(parts: Element[][], blocks: readonly Element[]): Element[][] {
  const inputs = blocks[0]!.querySelector(".lc-controls");
  if (!inputs || heightOf(inputs) === 0 || parts.length === 1) return parts;
  const withoutInputs = (piece: Element): Element[] =>
    piece.contains(inputs)
      ? [...piece.children].filter((child) => child !== inputs).flatMap(withoutInputs)
      : [piece];
  return parts.map((part) => [...part.flatMap(withoutInputs), inputs]);
}

type Piece = Extent & { readonly element: Element };

const heightOf = (element: Element) => element.getBoundingClientRect().height;

function piecesOf(element: Element, room: number, overhead: number): Piece[] {
  const { top, bottom, height } = element.getBoundingClientRect();
  const whole = [{ element, top, bottom, overhead }];
  const fits = height + overhead <= (element.matches("ul, ol") ? proseShare * room : room);
  if (fits || element.matches(undivided) || hasOwnText(element)) return whole;
  const children = [...element.children].filter(
    (child) => !child.matches(".lc-unseen") && heightOf(child) > 0,
  );
  const more = children.reduce(
    (sum, child) => sum + (child.matches(repeated) ? heightOf(child) : 0),
    overhead,
  );
  const pieces = children.flatMap((child) => (child.matches(repeated) ? [] : piecesOf(child, room, more)));
  if (pieces.length === 0) return whole;
  // Above the next picture, the rest of this one would seem to belong to it.
  return element.matches("figure") ? pieces.with(-1, { ...pieces.at(-1)!, endsPage: true }) : pieces;
}
