/** The drawing of a scene, in two layers: what changes with an event, and what moves all the time. */
import { once } from "@lightcone/base";
import { cos, sin } from "@lightcone/simulation/arithmetic";
import { isCut } from "@lightcone/simulation/parts";
import { element, type SvgElement } from "../../svg/element.ts";
import { nodeClass } from "../../svg/style-sheet.ts";
import { drawnServers } from "../drawn.ts";
import type { Moment } from "../moment.ts";
import { clusterOf, type Staging } from "../staging.ts";
import type { Thing } from "../../game/things.ts";
import { cardSeating } from "./cards.ts";
import { seatClients, sidesOf } from "./clients.ts";
import { clockStrip } from "./clock-strip.ts";
import { drawFlights, placeFlights } from "./flights.ts";
import { drawLink, linkAlong } from "./links.ts";
import { logStrip } from "./log-strip.ts";
import { loopAt } from "./loop.ts";
import { type Box, boxAround, circle, contains, group, grown, path, pointIn, textsIn } from "./marks.ts";
import { footnote, omittedNote } from "./omitted.ts";
import { drawClient } from "./person.ts";
import { ringSeating } from "./ring.ts";
import { routeBetween, waysBetween } from "./route.ts";
import { rowSeating } from "./rows.ts";
import type { Seating } from "./seating.ts";
import { treeSeating } from "./tree.ts";

export type Size = { readonly width: number; readonly height: number };

export type FloorSize = Size & {
  /** Whether the cast goes from top to bottom, as on a phone, and not from left to right. */
  readonly isUpright: boolean;
  /** Below 1, a view of states is drawn for a larger frame, and reduced to this size. */
  readonly magnification: number;
  /** Whether the size is that of a sequence diagram, which then takes the place of the view of states. */
  readonly isSequence?: boolean;
  /** The height that a slide has for a sequence diagram. A higher one scrolls. */
  readonly visibleHeight?: number | undefined;
};

/** A place that opens a menu. */
export type Target = {
  readonly thing: Thing;
  readonly box: Box;
  /** Further places without a button of their own, such as the rest of a slanting arrow. */
  readonly trail?: readonly Box[];
  /** What the ring of the focus surrounds, if a label can reach out of `box`. */
  readonly ring?: Box;
};

export type Floor = Size & {
  /** It changes only with the event, the emphasis and the cuts of the moment. */
  readonly back: (moment: Moment) => SvgElement;
  readonly front: (moment: Moment) => { readonly marks: SvgElement; readonly targets: readonly Target[] };
  /** Whether all messages of the run have their places, so that their targets never move. */
  readonly isSequence?: boolean;
  /** The text alternative of a drawing that shows more than the moment. */
  readonly words?: (moment: Moment) => string;
  /** The names of a sequence diagram's actors, which stay in view while its rows scroll. */
  readonly heads?: { readonly marks: SvgElement; readonly height: number };
  /** How far down a sequence diagram has come at a moment. */
  readonly depthAt?: (moment: Moment) => number;
};

type Seater = (staging: Staging, room: Box, isUpright: boolean) => Seating;

const seatings: Readonly<Record<Staging["stateView"], Seater>> = {
  cards: cardSeating,
  logs: (staging, room) => rowSeating(staging, room, logStrip),
  clock: (staging, room) => rowSeating(staging, room, clockStrip),
  ring: (staging, room, isUpright) => ringSeating(staging, room) ?? cardSeating(staging, room, isUpright),
  tree: treeSeating,
};

/** With more nodes, the rings of their timers would be noise. */
const MOST_TIMERS = 7;

/** Divides a frame between the clients and the servers. */
export function seatingIn(staging: Staging, { width, height, isUpright, magnification }: FloorSize) {
  const frame = { x: 0, y: 0, width: width / magnification, height: height / magnification };
  const margin = width < 600 ? 12 : 18;
  const whole = { x: margin, y: 14, width: frame.width - 2 * margin, height: frame.height - 28 };
  const omitted = omittedOf(staging, sidesOf(staging, whole, isUpright).omitted);
  const hasNote = isSilentFailure(staging) || Object.values(omitted).some((count) => count > 0);
  const room = { ...whole, height: whole.height - (hasNote ? NOTE : 0) };
  const sides = sidesOf(staging, room, isUpright);
  const seating = seatings[staging.stateView](staging, sides.inner, isUpright);
  return { frame, room, sides, seating, omitted: omittedOf(staging, sides.omitted) };
}

/** The room that the note about omitted nodes needs beyond the margin. */
const NOTE = 12;

/** Cards alone would not show that the nodes have never talked. */
const isSilentFailure = ({ focus, execution }: Staging): boolean =>
  focus !== null &&
  execution.nodes.length > 1 &&
  execution.envelopes.length === 0 &&
  !execution.skipped &&
  !isCut(execution);

/** A failure leaves out only nodes that do not matter, so it does not count them. Servers that are offstage never count. */
function omittedOf(staging: Staging, omittedClients: number) {
  const { execution, servers, clients, focus } = staging;
  if (focus !== null) return { nodes: 0, idle: 0, clients: 0 };
  const present = clients.filter(({ node }) => node !== null);
  return {
    nodes: servers.length - drawnServers(staging).length,
    idle: execution.nodes.length - clusterOf(staging).length - present.length,
    clients: omittedClients,
  };
}

export function stateFloor(staging: Staging, size: FloorSize): Floor {
  const { execution } = staging;
  const { frame, room, sides, seating, omitted } = seatingIn(staging, size);
  const { seats } = seating;
  const clients = seatClients(sides, room, seating);
  const note = isSilentFailure(staging)
    ? [footnote(staging.t("nothingSent"), frame.height)]
    : omittedNote(omitted, frame.height, staging.t);

  /** The clients of a moment, with their lines. These depend on the sizes of the bubbles. */
  function clientsAt({ members }: Moment) {
    const people = clients.map((seat) => ({
      ...seat.client,
      ...drawClient(seat.client, seat, members[seat.client.node ?? -1]),
    }));
    const solids = [...seating.obstacles, ...people.flatMap(({ covered }) => covered)];
    const boxOf = (node: number) => seats.get(node) ?? people.find((person) => person.node === node)?.body;
    const ownWay = waysBetween((node) => boxOf(node)!, solids, frame);
    const lines = people.flatMap(({ node, near, body }) => {
      const b = members[node ?? -1]?.speech?.server ?? near;
      if (!seats.has(b)) return [];
      const route = node === null ? routeBetween(body, seats.get(b)!, solids, frame) : ownWay(node, b);
      return linkAlong({ a: node ?? -1, b }, route, false);
    });
    return { people, solids, boxOf, ownWay, lines };
  }

  function stillAt(moment: Moment) {
    const { people, solids, boxOf, ownWay, lines } = clientsAt(moment);
    const links = seating.links(moment);
    const drawing = group("", [
      ...[...lines, ...links].map(drawLink),
      // In a game, a handle shows that a link can be cut.
      ...(execution.appearance?.allowed?.lose ? links : []).map(
        ({ at, isCut }) => !isCut && circle(at, 5, "lc-sc-handle"),
      ),
      ...seating.draw(moment),
      ...people.map((person) => person.drawing),
      ...note,
    ]);
    const texts = textsIn(drawing).filter((text) => !solids.some((solid) => contains(solid, text)));
    const obstacles = [...solids, ...texts.map((text) => grown(text, 1))];
    const routes = [...lines, ...links].map(({ route }) => route);
    const loopOf = once((box: Box) => loopAt(box, obstacles, routes, frame));
    const way = (from: number, to: number) => {
      if (!boxOf(from) || !boxOf(to)) return null;
      if (from === to) return loopOf(boxOf(from)!);
      return seats.has(from) && seats.has(to) ? seating.way(from, to) : ownWay(from, to);
    };
    return { drawing, way, links: [...lines, ...links], obstacles };
  }

  let known: { readonly key: string; readonly still: ReturnType<typeof stillAt> } | undefined;
  return magnified(size, {
    back: (moment) => stillAt(moment).drawing,
    front(moment) {
      // Messages move in every frame, but their surroundings change only with events and cuts.
      const key = JSON.stringify([moment.now.event, moment.links.filter(({ isCut }) => isCut)]);
      if (known?.key !== key) known = { key, still: stillAt(moment) };
      const { way, links, obstacles } = known.still;
      const looping = new Set(moment.flights.flatMap(({ from, to }) => (from === to ? from : [])));
      const loops = [...looping].flatMap((node) => {
        const route = way(node, node);
        return route === null ? [] : linkAlong({ a: node, b: node }, route, false);
      });
      const passing = [...(seating.passingLinks?.(moment) ?? []), ...loops];
      const flights = placeFlights(staging, moment.flights, {
        way,
        links: [...links, ...passing],
        frame,
        obstacles,
      });
      const touchable = links.filter(({ a }) => a !== -1);
      return {
        marks: group("", [
          ...passing.map(drawLink),
          ...drawTimers(seating, moment),
          ...drawFlights(staging, flights),
        ]),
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
  });
}

export function magnified(
  { width, height, magnification: by }: FloorSize,
  { back, front }: Omit<Floor, keyof Size>,
): Floor {
  if (by === 1) return { width, height, back, front };
  const scaled = (marks: SvgElement) => element("g", { transform: `scale(${by})` }, [marks]);
  const scaledBox = (box: Box) => ({
    x: by * box.x,
    y: by * box.y,
    width: by * box.width,
    height: by * box.height,
  });
  const onScreen = ({ thing, box, trail = [], ring = box }: Target): Target => ({
    thing,
    box: scaledBox(box),
    trail: trail.map(scaledBox),
    ring: scaledBox(ring),
  });
  return {
    width,
    height,
    back: (moment) => scaled(back(moment)),
    front(moment) {
      const { marks, targets } = front(moment);
      return { marks: scaled(marks), targets: targets.map(onScreen) };
    },
  };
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
