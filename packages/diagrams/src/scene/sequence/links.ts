/** The links that a game lets the reader cut. They are drawn below the names, each with a handle. */
import { counts } from "../../game/menus.ts";
import type { Point } from "../../space-time/drawing.ts";
import { isLinkDrawn } from "../drawn.ts";
import type { Pair, Staging } from "../staging.ts";
import type { Columns } from "./columns.ts";
import { isGame } from "./messages.ts";

export type PlacedLink = Pair & { readonly handle: Point };

export const LINK_HEIGHT = 24;

/** The links between neighbors share the first row, and each other link has its own. */
export function linksBelow(staging: Staging, { all, gap, xOf }: Columns, top: number): PlacedLink[] {
  const { nodes, appearance } = staging.execution;
  if (!isGame(staging) || appearance?.allowed?.lose === false) return [];
  const isDrawn = (end: number) => all.some(({ node }) => node === end);
  const pairs = staging.pairs
    .filter((pair) => isDrawn(pair.a) && isDrawn(pair.b) && isLinkDrawn(staging, pair))
    .filter(({ a, b }) => counts(staging, "cut", nodes[a]!, nodes[b]!));
  const long = pairs.filter(({ a, b }) => Math.abs(xOf(a) - xOf(b)) > 1.5 * gap);
  return pairs.map((pair) => {
    const x = Math.min(xOf(pair.a), xOf(pair.b)) + gap / 2;
    return { ...pair, handle: { x, y: top + LINK_HEIGHT * (long.indexOf(pair) + 1.5) } };
  });
}
