/** The places of the clients: left and right of the servers, or on a phone above and below them. */
import { guest } from "@lightcone/simulation/parts";
import type { Point } from "../../space-time/drawing.ts";
import { drawnClients } from "../drawn.ts";
import type { Client, Staging } from "../staging.ts";
import { isAtFarSide } from "./cards.ts";
import { type Box, clamp, middleOf } from "./marks.ts";
import { BUST, isDevice, type Pose } from "./person.ts";
import type { Seating } from "./seating.ts";

type BothSides = readonly [readonly Client[], readonly Client[]];

/** The space of one client beside the servers, and the distance from its top to the middle of the person. */
type Column = { readonly width: number; readonly height: number; readonly middle: number };

/** The clients before and after the servers. */
export type Sides = {
  readonly sides: BothSides;
  /** Null if the clients are above and below the servers. */
  readonly column: Column | null;
  /** The room that remains for the servers. */
  readonly inner: Box;
  readonly omitted: number;
  /** Whether the frame is so low that some clients have to change sides. */
  readonly isCrowded: boolean;
};

export type ClientSeat = Pose & { readonly client: Client };

const WIDE: Column = { width: 136, height: 114, middle: 72 };
/** Its bubble has a third line. */
const SLIM: Column = { width: 100, height: 128, middle: 86 };
const GAP = { usual: 20, long: 44, slim: 12 };
/** If there is room, a client keeps this distance, so that its messages visibly travel. */
const LONGEST_WAY = 170;
export const BAND = { height: 62, gap: 22 };

/** The clients on each side. This depends on the cast and the device, and not on the size of the frame. */
export function clientsBySide(
  staging: Staging,
  isUpright: boolean,
  most = mostOnASide(staging, isUpright),
): BothSides {
  const { servers, stateView } = staging;
  const sides: [Client[], Client[]] = [[], []];
  for (const client of inCastOrder(staging, drawnClients(staging, 2 * most))) {
    const place = servers.indexOf(client.near);
    const isLate =
      stateView === "cards"
        ? isAtFarSide(place, servers.length, isUpright)
        : isUpright && place >= servers.length / 2;
    const side = Number(isLate);
    sides[sides[side]!.length < most ? side : 1 - side]!.push(client);
  }
  return sides;
}

function mostOnASide(staging: Staging, isUpright: boolean): number {
  const { servers } = staging;
  const clients = drawnClients(staging);
  if (servers.length === 1 && clients.length <= 2) return 1;
  return !isUpright && (servers.length > 4 || clients.length > 4) ? 3 : 2;
}

/** The author's own `clients` keep their order. The others join a run in any order, so they go by name. */
function inCastOrder({ execution }: Staging, clients: readonly Client[]): Client[] {
  const own = execution.nodes.length - execution.clients;
  const rankOf = ({ node, name }: Client) =>
    node !== null && node < own ? node : own + Number(name === guest);
  return [...clients].sort((a, b) => rankOf(a) - rankOf(b) || (a.name < b.name ? -1 : 1));
}

/** The number of sides that have a client. */
export const takenSides = (sides: BothSides): number => sides.filter((side) => side.length > 0).length;

export function sidesOf(staging: Staging, room: Box, isUpright: boolean): Sides {
  const wanted = clientsBySide(staging, isUpright);
  const { column, taken } = isUpright
    ? { column: null, taken: BAND.height + BAND.gap }
    : columnFor(staging, wanted, room);
  const fitting = column === null ? Infinity : Math.max(1, Math.floor(room.height / column.height));
  const isCrowded = wanted.some((side) => side.length > fitting);
  const sides = isCrowded ? clientsBySide(staging, isUpright, fitting) : wanted;
  const before = sides[0].length > 0 ? taken : 0;
  const both = taken * takenSides(sides);
  const inner = isUpright
    ? { ...room, y: room.y + before, height: room.height - both }
    : { ...room, x: room.x + before, width: room.width - both };
  return { sides, column, inner, isCrowded, omitted: staging.clients.length - sides.flat().length };
}

/** The clients get slim columns if wide ones would leave too little for the servers. */
function columnFor({ clients, servers, stateView }: Staging, sides: BothSides, room: Box) {
  // The lines of neighbors may have to cross on their way to the rows.
  const needsGap = clients.some(isDevice) || (stateView === "logs" && sides[0].length > 1);
  const taken = WIDE.width + (needsGap ? GAP.long : GAP.usual);
  const needed = stateView !== "cards" || servers.length > 2 ? 420 : 180 * servers.length;
  return room.width - taken * takenSides(sides) >= needed
    ? { column: WIDE, taken }
    : { column: SLIM, taken: SLIM.width + (stateView === "cards" ? GAP.slim : GAP.usual) };
}

export function seatClients({ sides, column }: Sides, room: Box, seating: Seating): ClientSeat[] {
  const serverOf = ({ near }: Client) => middleOf(seating.seats.get(near) ?? room);
  return sides.flatMap((clients, side) =>
    column === null
      ? seatsInBand(clients, serverOf, room, side === 0)
      : seatsInColumn(clients, serverOf, room, column, middleOfColumn(seating, room, column, side === 0)),
  );
}

function middleOfColumn({ seats, extent }: Seating, room: Box, column: Column, isLeft: boolean): number {
  const boxes = extent ? [extent] : [...seats.values()];
  const half = column.width / 2;
  const wanted = isLeft
    ? Math.min(...boxes.map(({ x }) => x)) - half - LONGEST_WAY
    : Math.max(...boxes.map(({ x, width }) => x + width)) + half + LONGEST_WAY;
  return clamp(wanted, room.x + half, room.x + room.width - half);
}

/** Each client is level with its server, or else below the client before it. */
function seatsInColumn(
  clients: readonly Client[],
  serverOf: (client: Client) => Point,
  room: Box,
  { width, height, middle }: Column,
  x: number,
): ClientSeat[] {
  let free = room.y;
  return [...clients]
    .sort((a, b) => serverOf(a).y - serverOf(b).y)
    .map((client, place) => {
      const last = room.y + room.height - (clients.length - place) * height;
      const top = clamp(serverOf(client).y - middle, free, last);
      free = top + height;
      const area = { x: x - width / 2, y: top, width, height };
      return { client, at: { x, y: top + middle }, area, speaks: "up", isNamedAbove: false };
    });
}

/** One client is in line with its server, or at the edge if its bubble needs the room. Two are back to back in the middle. */
function seatsInBand(
  clients: readonly Client[],
  serverOf: (client: Client) => Point,
  room: Box,
  isAbove: boolean,
): ClientSeat[] {
  const { height } = BAND;
  const top = isAbove ? room.y : room.y + room.height - height;
  const y = isAbove ? top + height - BUST / 2 : top + BUST / 2;
  const middle = middleOf(room).x;
  const isAlone = clients.length === 1;
  return [...clients]
    .sort((a, b) => serverOf(a).x - serverOf(b).x)
    .map((client, place) => {
      const alone = room.width < 2 * SLIM.width ? room.x + BUST / 2 : serverOf(client).x;
      const x = isAlone ? alone : middle + (place - 0.5) * BUST;
      const width = room.width / clients.length;
      const area = { x: room.x + place * width, y: top, width, height };
      const speaks = (isAlone ? x > middle - 1 : place === 0) ? "left" : "right";
      return { client, at: { x, y }, area, speaks, isNamedAbove: isAbove };
    });
}
