/** The places in a sequence diagram that open the menus of messages. */
import type { Target } from "../floor/floor.ts";
import { along, type Box, boxAround, distance, grown } from "../floor/marks.ts";
import type { Diagram, PlacedArrow } from "./layout.ts";

const TARGET_HEIGHT = 24;

/** The label of an arrow and the line below it. An arrow without a label of its own has the stretch that no other covers. */
export function arrowTarget({ rows, columns }: Diagram, { arrow, from, to }: PlacedArrow): Target {
  const thing = { kind: "message", envelope: arrow.envelope } as const;
  const { row, text } = rows.find((one) => "arrows" in one.row && one.row.arrows.includes(arrow))!;
  const bundle = "arrows" in row ? row.arrows : [];
  const span = Math.max(Math.abs(to.x - from.x), TARGET_HEIGHT);
  if (bundle.length === 1) {
    const width = arrow.isLevel ? span : Math.min(span, columns.gap);
    const x = to.x < from.x ? from.x - width : from.x;
    const box = { x, y: from.y + 6 - TARGET_HEIGHT, width, height: TARGET_HEIGHT };
    const target = { thing, box, ring: text === null ? box : enclosing(box, grown(text.box, 3)) };
    return arrow.isLevel && !arrow.isDelayed ? target : { ...target, trail: trailOf({ from, to }) };
  }
  const share = Math.min(0.5, columns.gap / 2 / span);
  const isBroadcast = bundle.every((other) => other.from === arrow.from);
  const middle = along(from, to, isBroadcast ? 1 - share : share);
  return { thing, box: boxAround(middle, Math.min(span, columns.gap), TARGET_HEIGHT) };
}

function enclosing(a: Box, b: Box): Box {
  const x = Math.min(a.x, b.x);
  const y = Math.min(a.y, b.y);
  const width = Math.max(a.x + a.width, b.x + b.width) - x;
  const height = Math.max(a.y + a.height, b.y + b.height) - y;
  return { x, y, width, height };
}

const TRAIL_STEP = 10;

/** Small boxes all along an arrow. */
function trailOf({ from, to }: Pick<PlacedArrow, "from" | "to">): Box[] {
  const count = Math.ceil(distance(from, to) / TRAIL_STEP);
  return Array.from({ length: count }, (_, place) =>
    boxAround(along(from, to, (place + 0.5) / count), TRAIL_STEP, TRAIL_STEP),
  );
}
