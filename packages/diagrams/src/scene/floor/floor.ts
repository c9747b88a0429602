/** The drawing of a scene, in two layers: what changes with an event, and what moves all the time. */
import { cos, sin } from "@lightcone/simulation/arithmetic";
import type { Point } from "../../space-time/drawing.ts";
import type { SvgElement } from "../../svg/element.ts";
import { nodeClass } from "../../svg/style-sheet.ts";
import type { Moment } from "../moment.ts";
import type { Staging } from "../staging.ts";
import type { Thing } from "../../game/menus.ts";
import { cardSeating } from "./cards.ts";
import { type ClientSeat, drawClient, seatClients, sidesOf } from "./clients.ts";
import { clockStrip } from "./clock-strip.ts";
import { drawFlights, placeFlights, type Way } from "./flights.ts";
import { logStrip } from "./log-strip.ts";
import {
  along,
  type Box,
  boxAround,
  circle,
  clamp,
  distance,
  exitShare,
  group,
  line,
  middleOf,
  path,
  pointIn,
  textsIn,
  write,
} from "./marks.ts";
import { ringSeating } from "./ring.ts";
import { rowSeating } from "./rows.ts";
import type { LinkMark, Seating } from "./seating.ts";
import { treeSeating } from "./tree.ts";

export type Size = { readonly width: number; readonly height: number };

/** A place that opens a menu. */
export type Target = { readonly thing: Thing; readonly box: Box };

export type Floor = Size & {
  /** It changes only with the event, the emphasis and the cuts of the moment. */
  readonly back: (moment: Moment) => SvgElement;
  readonly front: (moment: Moment) => { readonly marks: SvgElement; readonly targets: readonly Target[] };
};

const seatings: Readonly<Record<Staging["stateView"], (staging: Staging, room: Box) => Seating>> = {
  cards: cardSeating,
  logs: (staging, room) => rowSeating(staging, room, logStrip),
  clock: (staging, room) => rowSeating(staging, room, clockStrip),
  ring: (staging, room) => ringSeating(staging, room) ?? cardSeating(staging, room),
  tree: treeSeating,
};

const TEAR = 28;
/** With more nodes, the rings of their timers would be noise. */
const MOST_TIMERS = 7;

export function stateFloor(staging: Staging, size: Size): Floor {
  const margin = size.width < 600 ? 12 : 18;
  const room = { x: margin, y: 14, width: size.width - 2 * margin, height: size.height - 28 };
  const sides = sidesOf(staging, room);
  const seating = seatings[staging.stateView](staging, sides.inner);
  const clients = seatClients(sides, room, seating);
  const boxOf = (node: number) =>
    seating.seats.get(node) ?? clients.find(({ client }) => client.node === node)?.box;

  /** A client and a server face each other with their nearest points, so that a line never crosses a long row. */
  const facing = (box: Box, other: Box): Box => {
    const { x } = middleOf(other);
    const width = Math.min(box.width, 2 * box.height);
    return box.width > 240
      ? { ...box, x: clamp(x - width / 2, box.x, box.x + box.width - width), width }
      : box;
  };
  const way: Way = ({ from, to }, width, height) => {
    const sender = boxOf(from);
    const receiver = boxOf(to);
    if (sender === undefined || receiver === undefined || from === to) return null;
    if (seating.way && seating.seats.has(from) && seating.seats.has(to)) return seating.way(from, to);
    const ends = [facing(sender, receiver), facing(receiver, sender)] as const;
    const start = middleOf(ends[0]);
    const end = middleOf(ends[1]);
    const around = (box: Box) => boxAround(middleOf(box), box.width + width + 8, box.height + height + 8);
    const first = exitShare(around(ends[0]), end);
    const last = 1 - exitShare(around(ends[1]), start);
    const half = (first + last) / 2;
    return [
      along(start, end, Math.min(first, half - 0.001)),
      along(start, end, Math.max(last, half + 0.001)),
    ];
  };
  const hasRows = staging.stateView === "logs" || staging.stateView === "clock";
  /** In a corridor, a message that a cut will stop ends at the first tear on its way. It is lost halfway. */
  const wayUpTo =
    (links: readonly LinkMark[]): Way =>
    (flight, width, height) => {
      const ends = way(flight, width, height);
      if (!hasRows || ends === null || staging.execution.envelopes[flight.envelope]!.fate !== "lost")
        return ends;
      const { from, to } = flight;
      const torn = links.filter(
        ({ a, b, isCut }) => isCut && a >= Math.min(from, to) && b <= Math.max(from, to),
      );
      const tear = torn.at(from < to ? 0 : -1);
      return tear === undefined || !seating.seats.has(from) || !seating.seats.has(to)
        ? ends
        : [ends[0], along(ends[0], tear.at, 2)];
    };
  const clientLinks = ({ members }: Moment) =>
    clients.flatMap((seat: ClientSeat): LinkMark[] => {
      const { node, near } = seat.client;
      const b = members[node ?? -1]?.speech?.server ?? near;
      const server = seating.seats.get(b);
      if (server === undefined) return [];
      const from = middleOf(seat.box);
      const part = facing(server, seat.box);
      const to = along(middleOf(part), from, exitShare(part, from));
      const start = along(from, to, Math.min(1, exitShare(seat.box, to)));
      return [
        { a: node ?? -1, b, from: seat.isNarrow ? from : start, to, at: along(start, to, 0.5), isCut: false },
      ];
    });

  const back = (moment: Moment) =>
    group("", [
      ...[...clientLinks(moment), ...seating.links(moment)].map(drawLink),
      // In a game, a handle shows that a link can be cut.
      ...(staging.execution.appearance?.allowed?.lose ? seating.links(moment) : []).map(
        ({ at, isCut }) => !isCut && circle(at, 5, "lc-sc-handle"),
      ),
      ...seating.draw(moment),
      ...clients.map((seat) => drawClient(seat, moment.members[seat.client.node ?? -1])),
      sides.omitted > 0 &&
        write(
          `and ${sides.omitted} more clients`,
          { x: margin, y: size.height - 8 },
          "small",
          "lc-sc-left lc-sc-quiet",
        ),
    ]);
  let written = { key: "", texts: [] as readonly Box[] };
  /** Messages move in every frame, but the texts that they must avoid change only with events and cuts. */
  const textsAt = (moment: Moment) => {
    const key = `${moment.now.event} ${moment.links.filter(({ isCut }) => isCut).length}`;
    if (written.key !== key) written = { key, texts: textsIn(back(moment)) };
    return written.texts;
  };

  return {
    ...size,
    back,
    front(moment) {
      const links = seating.links(moment);
      const tears = links.filter(({ isCut }) => isCut).map(({ at }) => boxAround(at, TEAR, TEAR));
      const people = clients.flatMap(({ box, area, isNarrow }) =>
        isNarrow ? [area] : [box, { ...area, height: 46 }],
      );
      const flights = placeFlights(staging, moment.flights, wayUpTo(links), room, [
        ...seating.obstacles,
        ...textsAt(moment),
        ...people,
        ...tears,
      ]);
      const touchable = [...clientLinks(moment).filter(({ a }) => a !== -1), ...links];
      return {
        marks: group("", [...drawTimers(seating, moment), ...drawFlights(flights)]),
        targets: [
          ...[...seating.seats].map(([node, box]): Target => ({ thing: { kind: "node", node }, box })),
          ...touchable.map(({ a, b, at }): Target => ({
            thing: { kind: "link", a, b },
            box: boxAround(at, 36, 36),
          })),
          ...flights.map(({ flight: { envelope }, box }): Target => ({
            thing: { kind: "message", envelope },
            box,
          })),
        ],
      };
    },
  };
}

function drawLink({ from, to, at, isCut }: LinkMark): SvgElement {
  if (!isCut) return line(from, to, "lc-sc-link");
  const length = distance(from, to) || 1;
  const forward = { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
  const point = (ahead: number, aside: number): Point => ({
    x: at.x + forward.x * ahead - forward.y * aside,
    y: at.y + forward.y * ahead + forward.x * aside,
  });
  const zigzag = (ahead: number) =>
    [-12, -4, 4, 12]
      .map(
        (aside, place) =>
          `${place === 0 ? "M" : "L"}${pointIn(point(ahead + (place % 2 === 0 ? -3 : 3), aside))}`,
      )
      .join("");
  return group("", [
    line(from, to, "lc-sc-link lc-sc-torn"),
    circle(at, Math.min(13, length / 2), "lc-sc-gap"),
    path(zigzag(-4.5) + zigzag(4.5), "lc-sc-tear"),
  ]);
}

/** The next timer of each server, as a ring around its disc that runs down. */
function drawTimers({ discs }: Seating, { members }: Moment): SvgElement[] {
  if (discs.size > MOST_TIMERS) return [];
  return [...discs].flatMap(([node, { at, radius }]) => {
    const share = members[node]!.timers[0]?.share ?? 0;
    if (share < 0.01) return [];
    const reach = radius + 3.5;
    const angle = 2 * Math.PI * Math.min(share, 0.995);
    const end = { x: at.x + reach * sin(angle), y: at.y - reach * cos(angle) };
    const arc = `M${pointIn({ x: at.x, y: at.y - reach })}A${reach} ${reach} 0 ${Number(share > 0.5)} 1 ${pointIn(end)}`;
    return [path(arc, `lc-sc-timer ${nodeClass(node)}`)];
  });
}
