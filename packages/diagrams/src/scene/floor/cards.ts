/** The nodes as cards around an ellipse. With more nodes or less room, the cards give up details, down to dots. */
import { once } from "@lightcone/base";
import { cos, sin } from "@lightcone/simulation/arithmetic";
import type { Point } from "../../space-time/drawing.ts";
import { drawnServers } from "../drawn.ts";
import type { Moment } from "../moment.ts";
import type { Pair, Staging } from "../staging.ts";
import { drawCard, HEAD, headIn } from "./card.ts";
import { type CardSize, cardSizes } from "./card-sizes.ts";
import { linkAlong, type LinkMark } from "./links.ts";
import { type Box, boxAround, circle, distance, group, grown, middleOf, overlaps } from "./marks.ts";
import { disc, discIn, nodeLook } from "./node-head.ts";
import { withDisputes } from "./parts/disputes.ts";
import { crosses, waysBetween } from "./route.ts";
import type { Seating } from "./seating.ts";

/** Whether the first node is at the left or at the top, and whether the ellipse is squared off into two files. */
type Arrangement = { readonly liesFlat: boolean; readonly isSquared: boolean };

/** The loss if two cards change from side by side to one above the other, or back. It is almost that of a missing field. */
const TURN = 2.9;

const sizesWithFields = once((staging: Staging) => cardSizes(staging, staging.fields));

export function cardSeating(
  staging: Staging,
  room: Box,
  isUpright: boolean,
  sizes = sizesWithFields(staging),
): Seating {
  const servers = drawnServers(staging);
  const count = servers.length;
  const liesFlat = !isUpright;
  const arrangements = [
    { liesFlat, isSquared: false, cost: 0 },
    ...(count === 2 ? [{ liesFlat: !liesFlat, isSquared: false, cost: TURN }] : []),
    ...(count >= 5 && count <= 8 ? [{ liesFlat, isSquared: true, cost: 0 }] : []),
  ];
  // The links of an ellipse are easier to follow, so it is squared off only if the cards then show more.
  const plans = sizes
    .flatMap((size) =>
      arrangements.map(({ cost, ...arrangement }) => ({ ...size, ...arrangement, loss: size.loss + cost })),
    )
    .sort((a, b) => a.loss - b.loss || Number(a.isSquared) - Number(b.isSquared));
  const plan = plans.find((one) => fits(count, room, one)) ?? {
    ...sizes.at(-1)!,
    liesFlat,
    isSquared: false,
  };
  const boxes = boxesFor(count, room, plan);
  const seats = new Map(servers.map((node, place) => [node, boxes[place]!]));
  const { body } = plan;
  // On a phone, labels have room only between the upper and the lower cards.
  const isCramped = room.width < 400 && count > 2 && room.height - 2 * plan.height < 96;
  const radius = plan.width / 2;
  const way = waysBetween((node) => seats.get(node)!, body === null ? [] : boxes, grown(room, 12));
  const discOf = (box: Box) =>
    body === null ? { at: middleOf(box), radius } : discIn(headIn(box, body), staging.hasShortNames);
  return {
    seats,
    loss: plan.loss + Number(isCramped) / 2,
    way,
    obstacles: boxes,
    discs: new Map([...seats].map(([node, box]) => [node, discOf(box)])),
    links: (moment) => linksOf(staging, { seats, way }, moment),
    draw: ({ members, now }) =>
      withDisputes(members, staging.fields, staging.t).flatMap((member) => {
        const box = seats.get(member.node);
        if (box === undefined) return [];
        if (body !== null) return drawCard(member, box, body, { staging, micros: now.micros });
        const halo =
          (member.acts || member.fails || member.roleLabel?.isLeading) &&
          circle(middleOf(box), radius + 4, "lc-sc-halo");
        return group(nodeLook(member), [halo, disc(member.name, middleOf(box), radius)]);
      }),
  };
}

/** The widest distance between the cards of a small cluster, so that they still look like one system. */
const SPREAD = { x: 230, y: 120 };

type Plan = CardSize & Arrangement;

function boxesFor(count: number, room: Box, { width, height, liesFlat, isSquared }: Plan): Box[] {
  const points = Array.from({ length: count }, (_, place) =>
    isSquared ? inFiles(place, count, liesFlat) : onCircle(place, count, liesFlat),
  );
  const spread = (axis: "x" | "y", size: number, available: number) => {
    const least = Math.min(...points.map((point) => point[axis]));
    const extent = Math.max(...points.map((point) => point[axis])) - least;
    const length = Math.min(available - size, (count <= 4 ? 1 : 2.5) * (size + SPREAD[axis]));
    return (point: Point) => (extent < 1e-6 ? 0 : ((point[axis] - least) / extent - 0.5) * length);
  };
  const x = spread("x", width, room.width);
  const y = spread("y", height, room.height);
  const middle = middleOf(room);
  return points.map((point) => boxAround({ x: middle.x + x(point), y: middle.y + y(point) }, width, height));
}

/** The nodes go clockwise from the left or from the top. Four form a square. */
function onCircle(place: number, count: number, liesFlat: boolean): Point {
  const firstTurn = count === 4 ? 0.875 : liesFlat ? 0.75 : 0;
  const angle = 2 * Math.PI * (firstTurn + place / count);
  return { x: sin(angle), y: -cos(angle) };
}

/** Whether a card is nearer to the right edge than to the left one, or in an upright frame to the bottom. */
export function isAtFarSide(place: number, count: number, isUpright: boolean): boolean {
  const { x, y } = onCircle(place, count, !isUpright);
  // Of five cards, the two in the middle belong to the far side of a flat frame, where the lines to them are free.
  return isUpright ? y > 0.1 : x > -0.4;
}

/** The nodes go down one file and come back along the other. Of an odd number, the first stands before both. */
function inFiles(place: number, count: number, liesFlat: boolean): Point {
  const isOdd = count % 2 === 1;
  const side = place === 0 && isOdd ? 0 : place < count / 2 ? 1 : -1;
  const rank = Math.min(place, count - place - Number(!isOdd));
  return liesFlat ? { x: rank, y: -side } : { x: side, y: rank };
}

/** The least distance between two cards in each direction. */
function gapFor(count: number, room: Box, { body, height, isSquared }: Plan): Point {
  if (body === null) return { x: 3, y: 3 };
  if (isSquared) return { x: room.width < 480 ? 32 : 44, y: room.width < 400 ? 32 : 44 };
  if (height < HEAD) return { x: 24, y: 14 };
  return count === 2 ? { x: room.width < 360 ? 64 : 104, y: 44 } : { x: room.width < 400 ? 28 : 56, y: 36 };
}

function fits(count: number, room: Box, plan: Plan): boolean {
  const { width, height } = plan;
  const gap = gapFor(count, room, plan);
  const padded = boxesFor(count, room, plan).map((box) =>
    boxAround(middleOf(box), width + gap.x, height + gap.y),
  );
  const isApart = padded.every((box, place) =>
    padded.slice(0, place).every((other) => !overlaps(box, other)),
  );
  return width <= room.width && height <= room.height && isApart;
}

/** Up to this number of nodes, links that work are drawn too. */
const FEW_NODES = 7;
const MOST_LINKS = 24;

function linksOf(
  { pairs }: Staging,
  { seats, way }: Pick<Seating, "seats" | "way">,
  { links }: Moment,
): LinkMark[] {
  const isSeated = ({ a, b }: Pair) => seats.has(a) && seats.has(b);
  const own = links.filter(isSeated);
  const others = own.filter(({ a, b }) => !pairs.some((pair) => pair.a === a && pair.b === b));
  const drawn = [...pairs.filter(isSeated), ...others]
    .map(({ a, b }) => ({ a, b, isCut: own.some((link) => link.a === a && link.b === b && link.isCut) }))
    .filter(({ isCut }) => isCut || seats.size <= FEW_NODES)
    .slice(0, MOST_LINKS)
    .map((link) => ({ ...link, route: way(link.a, link.b) }));
  const marks: LinkMark[] = [];
  for (const link of drawn) {
    // At a crossing, a tear or a handle could belong to either link.
    const isAlone = (box: Box) =>
      drawn.every((other) => other === link || !crosses(other.route, box)) &&
      [...seats.values()].every((seat) => !overlaps(seat, box));
    const roomAt = ({ at }: LinkMark) =>
      ([24, 14, 6].find((size) => isAlone(boxAround(at, size, size))) ?? 0) +
      Math.min(30, ...marks.map((mark) => distance(mark.at, at)));
    const places = [0.5, 0.3, 0.7, 0.2, 0.8].map((share) => linkAlong(link, link.route, link.isCut, share));
    const rooms = places.map(roomAt);
    marks.push(places[rooms.indexOf(Math.max(...rooms))]!);
  }
  return marks;
}
