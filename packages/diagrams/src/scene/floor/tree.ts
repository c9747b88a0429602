/** The trees of all nodes as one large tree, with each node at its head. The nodes and their messages are above it. */
import type { Point } from "../../space-time/drawing.ts";
import { heldBy } from "../../state/figures.ts";
import { classes, type Row } from "../../state/rows.ts";
import { type Placed, placeTree } from "../../state/tree-layout.ts";
import { merged } from "../../state/tree.ts";
import type { SvgElement } from "../../svg/element.ts";
import type { Moment, Present } from "../moment.ts";
import type { Staging } from "../staging.ts";
import { cardSizes } from "./card-sizes.ts";
import { cardSeating } from "./cards.ts";
import {
  type Box,
  boxAround,
  clamp,
  fitted,
  group,
  grown,
  middleOf,
  path,
  pointIn,
  rectangle,
  type Size,
  widthOf,
  wrapped,
  write,
  writeLines,
} from "./marks.ts";
import { nodeLook } from "./node-head.ts";
import type { Seating } from "./seating.ts";
import type { Wording } from "../../words/wording.ts";

/** The places of the blocks. They are chosen for the whole run, so that the tree grows without moving. */
type Grid = {
  readonly levels: number;
  readonly room: Box;
  readonly width: number;
  readonly height: number;
  readonly gap: number;
  readonly lanes: number;
  readonly left: number;
};

/** The height of the nodes above the tree, of the names below a block, and the limits of a lane. */
const NETWORK = 116;
const TAG = 20;
const LANE = { least: 52, most: 104 };

export function treeSeating(staging: Staging, room: Box): Seating {
  const height = Math.min(room.height * 0.42, staging.servers.length > 4 ? 140 : NETWORK);
  const width = Math.min(room.width, staging.servers.length > 2 ? 400 : 520);
  const network = cardSeating(
    staging,
    { ...room, x: room.x + (room.width - width) / 2, width, height },
    false,
    cardSizes(staging, []),
  );
  const below = { ...room, y: room.y + height + 16, height: room.height - height - 16 };
  const grid = gridFor(staging, below);
  return {
    ...network,
    extent: room,
    obstacles: [...network.obstacles, below],
    draw: (moment) => [...network.draw(moment), ...drawTree(staging, moment, grid)],
  };
}

function treeOf({ figure }: Staging, rows: readonly Row[], levels: number) {
  const blocks = merged(heldBy(rows, figure!, "tree"));
  const items = [...blocks.values()].map((block) => ({
    ...block,
    matters: block.isMarked || block.isNew || block.heads.length > 0,
  }));
  return { blocks, placed: placeTree(items, levels) };
}

function gridFor(staging: Staging, room: Box): Grid {
  const gap = room.width < 400 ? 14 : 28;
  const levels = Math.max(2, Math.floor((room.width + gap) / (gap + (room.width < 400 ? 52 : 68))));
  const latest = staging.samples.slice(-16).map((view) => ({ node: 0, name: "", view, before: view }));
  const { placed } = treeOf(staging, latest, levels);
  const used = Math.max(3, ...placed.map(({ level }) => level + 1));
  const lanes = Math.max(2, ...placed.map(({ lane }) => lane + 1));
  const width = Math.min(112, (room.width + gap) / Math.min(used, levels) - gap);
  return {
    levels: Math.floor((room.width + gap + 0.5) / (width + gap)),
    room,
    width,
    height: clamp(room.height / lanes - TAG - 14, 26, Math.min(54, 0.75 * width)),
    gap,
    lanes,
    left: room.x + Math.max(0, room.width + gap - used * (width + gap)) / 2,
  };
}

function drawTree(staging: Staging, { members }: Moment, grid: Grid): SvgElement[] {
  const { room, width, gap } = grid;
  const servers = staging.servers.map((node) => members[node]!);
  const rows = servers.map(({ node, name, view, before }) => ({ node, name, view, before }));
  const { blocks, placed: all } = treeOf(staging, rows, grid.levels);
  const placed = all.filter(({ lane }) => lane === 0 || (lane + 1) * LANE.least <= room.height);
  const lanes = Math.max(
    ...placed.map(({ lane }) => lane + 1),
    Math.min(grid.lanes, room.height / LANE.least),
    1,
  );
  const step = Math.min(LANE.most, room.height / lanes);
  const height = clamp(step - TAG - 8, 22, grid.height);
  const top = room.y + (room.height - lanes * step + step - TAG) / 2;
  // A reader's touch can make the tree longer than it was in the original run.
  const end = (Math.max(0, ...placed.map(({ level }) => level)) + 1) * (width + gap) - gap;
  const left = Math.min(grid.left, room.x + room.width - end);
  const boxOf = ({ level, lane }: Placed) =>
    boxAround({ x: left + width / 2 + level * (width + gap), y: top + lane * step }, width, height);
  const choosers = [...blocks.values()].reduce((sum, { heads }) => sum + heads.length, 0);
  const texts = placed.map(({ id }) => blocks.get(id)!.text);
  const size = (["large", "plain"] as const).find((one) =>
    texts.every((text) => widthOf(text, one) <= width - 10),
  );
  const omissions = new Map(placed.filter(({ skipped }) => skipped > 0).map((place) => [place.level, place]));
  return [
    ...placed.flatMap((place) =>
      place.parent ? [edge(boxOf(place.parent), boxOf(place), place.skipped)] : [],
    ),
    ...[...omissions.values()].map((place) => {
      const { x, y } = boxOf({ ...place, lane: 0 });
      return write(
        staging.t("moreItems", { count: place.skipped }),
        { x: x - gap / 2, y: y - 9 },
        "small",
        "lc-sc-quiet",
      );
    }),
    ...placed.map((place) => {
      const { text, chosen, isMarked, isNew, heads } = blocks.get(place.id)!;
      const box = boxOf(place);
      const look = classes(
        "lc-sc-block",
        choosers > 0 && chosen === choosers && "lc-sc-agreed",
        choosers > 0 && chosen === 0 && "lc-sc-abandoned",
        isNew && "lc-sc-new",
      );
      return group("", [
        isMarked && rectangle(grown(box, 4), "lc-sc-replaced", 12),
        group(look, [rectangle(box, "", 8), ...blockWords(text, box, size ?? "small")]),
        ...tags(
          servers.filter(({ name }) => heads.includes(name)),
          choosers,
          { x: middleOf(box).x, y: box.y + height + 4 + TAG / 2 },
          Math.min(width + gap - 2, 2 * (room.x + room.width + 10 - middleOf(box).x)),
          staging.t,
        ),
      ]);
    }),
  ];
}

function blockWords(text: string, box: Box, size: Size): SvgElement[] {
  const room = box.width - 4;
  const lines = box.height >= 32 ? wrapped(text, room, size) : [fitted(text, room, size)];
  return writeLines(lines, middleOf(box), size, "lc-sc-bold");
}

/** The line from a block to its child. It is dotted if blocks between them are left out. */
function edge(parent: Box, child: Box, skipped: number): SvgElement {
  const from = { x: parent.x + parent.width, y: middleOf(parent).y };
  const to = { x: child.x, y: middleOf(child).y };
  const x = (from.x + to.x) / 2;
  const curve = `M${pointIn(from)}C${pointIn({ ...from, x })} ${pointIn({ ...to, x })} ${pointIn(to)}`;
  return path(curve, classes("lc-sc-link", skipped > 0 && "lc-sc-torn"));
}

/** The nodes whose head is a block, as name tags in their colors. */
function tags(
  nodes: readonly Present[],
  choosers: number,
  at: Point,
  room: number,
  t: Wording,
): SvgElement[] {
  const widths = nodes.map(({ name }) => Math.max(TAG, widthOf(name, "small") + 10));
  const total = widths.reduce((sum, width) => sum + width + 2, -2);
  if (total > room) {
    const names = nodes.map(({ name }) => name).join(", ");
    const count = nodes.length === choosers ? t("allNodes") : t("nodes", { count: nodes.length });
    const text = nodes.length === 1 || widthOf(names, "small") <= room ? names : count;
    return [write(fitted(text, room, "small"), at, "small", "lc-sc-bold")];
  }
  return nodes.map((member, place) => {
    const before = widths.slice(0, place).reduce((sum, width) => sum + width + 2, 0);
    const box = { x: at.x - total / 2 + before, y: at.y - TAG / 2, width: widths[place]!, height: TAG };
    return group(nodeLook(member), [
      rectangle(box, "lc-sc-disc", TAG / 2),
      write(member.name, middleOf(box), "small", "lc-sc-initial"),
    ]);
  });
}
