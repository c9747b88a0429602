/** The places in a sequence diagram that open the menus of links and messages. */
import { counts } from "../../game/menus.ts";
import type { Point } from "../../space-time/drawing.ts";
import { isLinkDrawn } from "../drawn.ts";
import type { Target } from "../floor/floor.ts";
import { along, boxAround } from "../floor/marks.ts";
import type { Pair, Staging } from "../staging.ts";
import type { Diagram, PlacedArrow } from "./layout.ts";
import { isGame } from "./messages.ts";

/** The links that a game lets the reader cut. Each has a handle between the names, in a gap of its own if there is one. */
export function linkHandles(staging: Staging, { columns, top }: Diagram): (Pair & { readonly at: Point })[] {
  const { nodes, appearance } = staging.execution;
  if (!isGame(staging) || appearance?.allowed?.lose === false) return [];
  const isDrawn = (end: number) => columns.all.some(({ node }) => node === end);
  return staging.pairs
    .filter(({ a, b }) => isDrawn(a) && isDrawn(b))
    .filter((pair) => isLinkDrawn(staging, pair) && counts(staging, "cut", nodes[pair.a]!, nodes[pair.b]!))
    .map(({ a, b }) => ({ a, b, at: { x: (columns.xOf(a) + columns.xOf(b)) / 2, y: top - 13 } }));
}

const TARGET_HEIGHT = 24;

/** The label of an arrow and the line below it. An arrow without a label of its own has the stretch that no other covers. */
export function arrowTarget({ rows, columns }: Diagram, { arrow, from, to }: PlacedArrow): Target {
  const thing = { kind: "message", envelope: arrow.envelope } as const;
  const { row } = rows.find((one) => "arrows" in one.row && one.row.arrows.includes(arrow))!;
  const bundle = "arrows" in row ? row.arrows : [];
  const span = Math.max(Math.abs(to.x - from.x), TARGET_HEIGHT);
  if (bundle.length === 1) {
    const width = arrow.isLevel ? span : Math.min(span, columns.gap);
    const x = to.x < from.x ? from.x - width : from.x;
    return { thing, box: { x, y: from.y + 6 - TARGET_HEIGHT, width, height: TARGET_HEIGHT } };
  }
  const share = Math.min(0.5, columns.gap / 2 / span);
  const isBroadcast = bundle.every((other) => other.from === arrow.from);
  const middle = along(from, to, isBroadcast ? 1 - share : share);
  return { thing, box: boxAround(middle, Math.min(span, columns.gap), TARGET_HEIGHT) };
}
