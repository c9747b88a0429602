/** The nodes on their ring, with its keys, and the messages that led to the present as arrows across it. */
import type { RingView, StateView } from "@lightcone/simulation";
import { linksOf } from "@lightcone/simulation/parts";
import { cos, sin } from "@lightcone/simulation/arithmetic";
import type { Point } from "../../space-time/drawing.ts";
import { kindOf } from "../../state/figures.ts";
import { classes, partIn } from "../../state/rows.ts";
import type { SvgElement } from "../../svg/element.ts";
import { nodeClass } from "../../svg/style-sheet.ts";
import { brief } from "../../words/visible.ts";
import { drawnServers } from "../drawn.ts";
import type { Moment } from "../moment.ts";
import { partWords } from "../part-words.ts";
import type { Staging } from "../staging.ts";
import { arrow, curveBetween, pointOn } from "./curve.ts";
import { linkAlong } from "./links.ts";
import {
  type Box,
  boxAround,
  circle,
  fitted,
  group,
  grown,
  middleOf,
  overlaps,
  path,
  pointIn,
  rectangle,
  widthOf,
  write,
} from "./marks.ts";
import { disc, nodeLook } from "./node-head.ts";
import { ringPointers } from "./parts/ring-pointers.ts";
import { routeBetween } from "./route.ts";
import type { Seating } from "./seating.ts";

type Token = { readonly turn: number; readonly owner: string };

const MOST = { tokens: 120, keys: 60, trail: 8 };

/** Null if the owners of the ring are not the nodes. */
export function ringSeating(staging: Staging, room: Box): Seating | null {
  const { execution, figure, samples } = staging;
  const ringIn = (view: StateView): RingView => {
    const part = partIn(view, figure!);
    return part !== undefined && kindOf(part) === "ring" ? (part as RingView) : { ring: [] };
  };
  const tokensIn = (views: readonly StateView[]): Token[] => {
    const all = views
      .map(ringIn)
      .flatMap(({ ring, size = 1 }) =>
        ring.slice(0, MOST.tokens).map(({ at, owner }) => [at / size, owner] as const),
      );
    return [...new Map(all)].map(([turn, owner]) => ({ turn, owner })).sort((a, b) => a.turn - b.turn);
  };
  const tokens = tokensIn(samples);
  const homes = drawnServers(staging).flatMap((node) => {
    const token = tokens.find(({ owner }) => owner === execution.nodes[node]);
    return token === undefined ? [] : [{ node, turn: token.turn }];
  });
  if (homes.length < drawnServers(staging).length) return null;

  const middle = middleOf(room);
  const size = homes.length <= 12 ? 20 : homes.length <= 28 ? 12 : 5;
  const radius = Math.min(room.height, room.width) / 2 - size - 6;
  const pointAt = (turn: number, reach = radius): Point => ({
    x: middle.x + reach * sin(2 * Math.PI * turn),
    y: middle.y - reach * cos(2 * Math.PI * turn),
  });
  const turns = spreadOut(homes, (2 * size + 3) / (2 * Math.PI * radius));
  const seats = new Map(
    [...turns].map(([node, turn]) => [node, boxAround(pointAt(turn), 2 * size, 2 * size)]),
  );
  const arc = (from: number, to: number) =>
    [from, (from + to) / 2, to]
      .map((turn, place) => `${place === 0 ? "M" : `A${radius} ${radius} 0 0 1 `}${pointIn(pointAt(turn))}`)
      .join("");

  const curveOf = (from: number, to: number) => curveBetween(seats.get(from)!, seats.get(to)!);

  const pointers = ringPointers(staging, seats, room);
  const obstacles = [...seats.values(), ...(pointers?.legend ?? [])];

  function draw(moment: Moment): SvgElement[] {
    const members = homes.map(({ node }) => moment.members[node]!);
    const present = tokensIn(members.map(({ view }) => view));
    const keys = members
      .map(({ view }) => ringIn(view))
      .flatMap(({ keys: own = [], size: whole = 1 }) =>
        own.slice(0, MOST.keys).map((key) => ({ ...key, turn: key.at / whole })),
      );
    const unique = [...new Map(keys.map((key) => [key.turn, key])).values()].slice(0, MOST.keys);
    const taken = obstacles.map((box) => grown(box, 2));
    /** A label outside the ring, or else inside it. It is left out if it would cover something. */
    const label = (text: string, turn: number, look: string) => {
      const width = widthOf(text, "small") + 16;
      const boxes = [1, -1].flatMap((side) =>
        [12, size + 7, size + 16].map((clearance) => {
          const out = (half: number) => pointAt(turn, radius + side * (clearance + half));
          return boxAround({ x: out(width / 2).x, y: out(11).y }, width, 22);
        }),
      );
      const isInside = (box: Box) =>
        box.x >= room.x - 8 &&
        box.x + width <= room.x + room.width + 8 &&
        box.y >= room.y - 12 &&
        box.y + 22 <= room.y + room.height + 12;
      const box = boxes.find((one) => isInside(one) && taken.every((other) => !overlaps(one, other)));
      if (box === undefined) return null;
      taken.push(box);
      return group("", [
        look !== "" && rectangle(box, look, 11),
        write(text, middleOf(box), "small", look === "" ? "lc-sc-quiet" : "lc-sc-bold"),
      ]);
    };
    const hops = pointers ? [] : hopsTo(staging, moment, seats);
    const involved = new Set(hops.flatMap(({ from, to }) => [from, to]));
    const hasTokens = present.length > homes.length;
    const marked = unique.filter(({ isMarked }) => isMarked || unique.length === 1);
    return [
      circle(middle, radius, classes("lc-sc-orbit", pointers !== null && "lc-sc-past")),
      ...marked.map(({ turn }) => {
        const next = present.findIndex((token) => token.turn >= turn);
        const to = present[next]?.turn ?? (present[0]?.turn ?? 0) + 1;
        const from =
          next === 0 ? present.at(-1)!.turn - 1 : (present.at(next === -1 ? -1 : next - 1)?.turn ?? 0);
        return path(arc(from, to), "lc-sc-key-arc");
      }),
      ...(hasTokens ? present : []).map(({ turn, owner }) =>
        circle(pointAt(turn), 4, `lc-sc-disc ${nodeClass(Math.max(0, execution.nodes.indexOf(owner)))}`),
      ),
      ...hops.map(({ from, to, isLatest }) =>
        group(classes("lc-sc-hop", nodeClass(from), !isLatest && "lc-sc-past"), arrow(curveOf(from, to))),
      ),
      ...(pointers?.draw(members) ?? []),
      ...unique.map(({ turn, text }) =>
        group("", [
          circle(pointAt(turn), 3.5, "lc-sc-key"),
          text !== undefined &&
            label(fitted(partWords(text, staging.t), 110, "small"), turn, "lc-sc-changed"),
        ]),
      ),
      ...members.map((member) => {
        const box = seats.get(member.node)!;
        const role = member.condition === "crashed" ? "✗ crashed" : brief(member.view.role ?? "", 40);
        // With several tokens for each node or with pointers, its color says which ones are its own.
        const isIdle = !hasTokens && !pointers && size > 5 && !member.acts && !involved.has(member.node);
        return group(classes(nodeLook(member), isIdle && "lc-sc-bystander"), [
          member.acts && rectangle(grown(box, 5), "lc-sc-halo", size + 5),
          disc(member.name, middleOf(box), size),
          role !== "" && label(fitted(role, 130, "small"), turns.get(member.node)!, ""),
        ]);
      }),
    ];
  }
  return {
    seats,
    extent: room,
    obstacles,
    discs: new Map(),
    way: (from, to) => [pointOn(curveOf(from, to), 0.35), pointOn(curveOf(from, to), 0.65)],
    links: ({ links }) =>
      links
        .filter(({ a, b, isCut }) => isCut && seats.has(a) && seats.has(b))
        .slice(0, 12)
        .map(({ a, b }) => linkAlong({ a, b }, routeBetween(seats.get(a)!, seats.get(b)!, [], room), true)),
    draw,
  };
}

/** Moves nodes along the ring until their discs no longer overlap. They keep their order. */
function spreadOut(homes: readonly { node: number; turn: number }[], least: number): Map<number, number> {
  const sorted = [...homes].sort((a, b) => a.turn - b.turn);
  const turns = sorted.map(({ turn }) => turn);
  for (let round = 0; round < 100 && turns.length > 1; round++) {
    for (let place = 0; place < turns.length; place++) {
      const next = (place + 1) % turns.length;
      const lack = least - (turns[next]! + (next === 0 ? 1 : 0) - turns[place]!);
      if (lack <= 0) continue;
      turns[place]! -= lack / 2;
      turns[next]! += lack / 2;
    }
  }
  return new Map(sorted.map(({ node }, place) => [node, turns[place]!]));
}

type Hop = { readonly from: number; readonly to: number; readonly isLatest: boolean };

/** The hops of a lookup: the messages that the latest event has sent, and the chain of messages that caused it. */
function hopsTo({ execution }: Staging, { now }: Moment, seats: ReadonlyMap<number, Box>): Hop[] {
  const { events, envelopes } = execution;
  const isDrawn = ({ from, to }: Omit<Hop, "isLatest">) => from !== to && seats.has(from) && seats.has(to);
  const causeOf = (event: number) => envelopes[events[event]?.envelope ?? -1];
  const sent = (linksOf(execution).sent[now.event] ?? [])
    .map((envelope) => envelopes[envelope]!)
    .filter(isDrawn);
  const hops = sent.slice(0, MOST.trail).map(({ from, to }) => ({ from, to, isLatest: true }));
  let cause = causeOf(now.event);
  while (cause !== undefined && isDrawn(cause) && hops.length < MOST.trail) {
    hops.unshift({ from: cause.from, to: cause.to, isLatest: hops.length === 0 });
    cause = causeOf(cause.sentBy);
  }
  return hops;
}
