/** Messages on their way, as labels where there is room and as dots elsewhere. */
import { inOneLanguage } from "@lightcone/base";
import type { Flight } from "../../cluster/scene.ts";
import type { Point } from "../../space-time/drawing.ts";
import { classes } from "../../state/rows.ts";
import type { SvgElement } from "../../svg/element.ts";
import { nodeName } from "../../words/message.ts";
import { MOST_FLIGHTS } from "../drawn.ts";
import { isOfClient } from "../speech.ts";
import { delayRemark, isDelayed } from "../delays.ts";
import type { Staging } from "../staging.ts";
import { actorClass } from "./colors.ts";
import {
  isClearOf,
  LABEL_HEIGHT,
  labelNear,
  labelOn,
  nearestIn,
  type Surroundings,
} from "./flight-labels.ts";
import { joins, type LinkMark } from "./links.ts";
import {
  type Box,
  boxAround,
  circle,
  distance,
  fitted,
  group,
  grown,
  line,
  middleOf,
  path,
  pointIn,
  rectangle,
  widthOf,
  write,
} from "./marks.ts";
import { lengthOf, pointAfter, type Route, upTo } from "./route.ts";

/** `box` is the label, or without a text the dot. A label that has left its link is tied to the `dot`. */
export type PlacedFlight = {
  readonly flight: Flight;
  readonly box: Box;
  readonly text: string | null;
  readonly dot: Point | null;
};

type Network = Omit<Surroundings, "marks"> & {
  readonly links: readonly LinkMark[];
  /** Null if messages between these nodes are not drawn. */
  readonly way: (from: number, to: number) => Route | null;
};

const DOT = 11;
const TEAR = 26;
const MOST = { tried: 24, labels: 6 };

/** A message on the part of its way that it can travel. */
type Traveler = {
  readonly flight: Flight;
  readonly link: LinkMark | undefined;
  readonly route: Route;
  readonly share: number;
  readonly dot: Point;
};

const isLoop = ({ from, to }: Flight) => from === to;

export function placeFlights(staging: Staging, flights: readonly Flight[], network: Network): PlacedFlight[] {
  const { execution } = staging;
  const important = new Set(execution.appearance?.mustLabel);
  const rank = ({ envelope, isLost }: Flight) =>
    Number(important.has(envelope)) + Number(isLost || isDelayed(execution, envelope)) / 2;
  const travelers = flights
    .slice(0, MOST_FLIGHTS)
    .sort((a, b) => rank(b) - rank(a) || Number(isLoop(a)) - Number(isLoop(b)) || a.envelope - b.envelope)
    .flatMap((flight) => travelerOf(staging, flight, network) ?? []);
  const marks = network.links.filter(({ isCut }) => isCut).map(({ at }) => boxAround(at, TEAR, TEAR));
  marks.push(...travelers.filter(({ flight }) => isLoop(flight)).map(({ dot }) => boxAround(dot, DOT, DOT)));
  const around = { ...network, marks };
  const labels = new Map<Flight, PlacedFlight>();
  const broadcasts = new Set<string>();
  const broadcastOf = ({ envelope, from, label, isLost }: Flight) =>
    `${from} ${label} ${isLost} ${isDelayed(execution, envelope)}`;

  const wanted = travelers.filter(({ flight }) => needsLabel(staging, flight)).slice(0, MOST.tried);
  // Labels that fit on their links come first, unless another one matters more.
  for (const isLastChance of [false, true])
    for (const traveler of wanted) {
      const { flight, route, share } = traveler;
      // One label can stand for a whole broadcast.
      const isTold =
        broadcasts.has(broadcastOf(flight)) && ((isLastChance && !isLoop(flight)) || flights.length > 4);
      if (isTold || labels.has(flight) || broadcasts.size >= MOST.labels) continue;
      const text = wordsOf(staging, traveler, network.frame);
      // A label would hide the whole loop of a node's message to itself.
      const box =
        isLastChance || isLoop(flight) ? undefined : labelOn(route, share, labelWidth(text), around);
      const mayLeave = isLastChance || rank(flight) > 0;
      const label = box ? { flight, box, text, dot: null } : mayLeave && tiedLabel(traveler, text, around);
      if (!label) continue;
      marks.push(label.box, ...(label.dot ? [boxAround(label.dot, DOT, DOT)] : []));
      labels.set(flight, label);
      broadcasts.add(broadcastOf(flight));
    }
  return travelers
    .filter(({ flight }) => labels.has(flight) || !(flight.isLost && broadcasts.has(broadcastOf(flight))))
    .map(
      ({ flight, dot }) => labels.get(flight) ?? { flight, box: boxAround(dot, DOT, DOT), text: null, dot },
    );
}

function travelerOf(
  { execution }: Staging,
  flight: Flight,
  { way, links, obstacles }: Network,
): Traveler | null {
  const { from, to, envelope } = flight;
  const whole = way(from, to);
  if (whole === null) return null;
  const link = links.find((one) => joins(one, from, to));
  const tear = !link?.isCut ? 0.5 : link.a === from ? link.share : 1 - link.share;
  const isStopped = link?.isCut && execution.envelopes[envelope]!.fate === "lost";
  // A lost message ends halfway, and on a cut link that is in front of the tear.
  const route = isStopped ? upTo(whole, Math.max(DOT, lengthOf(whole) * tear - DOT / 2)) : whole;
  // The middle of a journey is at the tear, so a message that the cut holds waits in front of it too.
  const passing = flight.share <= 0.5 ? 2 * flight.share * tear : 1 - 2 * (1 - flight.share) * (1 - tear);
  const share = isStopped ? Math.min(1, 2 * flight.share) : passing;
  return { flight, link, route, share, dot: dotOn(route, share, obstacles) };
}

function needsLabel({ execution, focus }: Staging, { envelope, isLost, share }: Flight): boolean {
  const { message, fate } = execution.envelopes[envelope]!;
  if (isDelayed(execution, envelope)) return true;
  // A client's bubble already has the words.
  const isSpoken = !isLost && isOfClient(execution.messages[message]);
  // An exploration leaves many messages on their way forever.
  const isLeftOver = focus === null && execution.seed === 0 && fate === "pending" && share > 0;
  return !isSpoken && !isLeftOver;
}

function wordsOf(staging: Staging, { flight, route }: Traveler, frame: Box): string {
  const { execution, stateView, servers, t } = staging;
  const { from, to, isLost } = flight;
  const fittedLabel = () => fitted(flight.label, Math.min(200, 0.6 * frame.width), "small");
  if (isLost) return `✗ ${inOneLanguage(() => t("lostLabel", { message: fittedLabel() }))}`;
  const name = isDelayed(execution, flight.envelope)
    ? inOneLanguage(() => fittedLabel() + delayRemark(staging, flight.envelope))
    : fittedLabel();
  if (isLoop(flight)) return `↻ ${name}`;
  // Between several rows, a direction would not say who gets a message.
  const isAmongRows =
    stateView === "logs" && servers.length > 2 && servers.includes(from) && servers.includes(to);
  const addressed = `${nodeName(execution, from)}→${nodeName(execution, to)} ${name}`;
  return isAmongRows && labelWidth(addressed) < 0.8 * frame.width
    ? addressed
    : arrowed(name, [route[0]!, route.at(-1)!]);
}

/** A label beside its dot. It lies on no other link, where it would seem to travel. */
function tiedLabel(
  { flight, link, dot }: Traveler,
  text: string,
  around: Network & Surroundings,
): PlacedFlight | undefined {
  const others = around.links.filter((other) => other !== link).map(({ route }) => route);
  const box = labelNear(dot, labelWidth(text), around, others);
  const isAtTear = box && flight.isLost && link?.isCut && distance(link.at, nearestIn(box, link.at)) < TEAR;
  return box && { flight, box, text, dot: isAtTear ? null : dot };
}

const labelWidth = (text: string) => widthOf(text, "small") + 16;

/** The place of a dot. It skips a text that lies on its way. */
function dotOn(route: Route, share: number, obstacles: readonly Box[]): Point {
  const length = lengthOf(route);
  const inset = Math.min(DOT, length / 2);
  const pointAt = (shift: number) => pointAfter(route, inset + share * (length - 2 * inset) + shift);
  const isFree = (shift: number) => isClearOf(obstacles, boxAround(pointAt(shift), DOT - 1, DOT - 1));
  return pointAt([0, 4, -4, 8, -8, 14, -14, 22, -22, 34, -34, 50, -50].find(isFree) ?? 0);
}

const arrows = ["→", "↘", "↓", "↙", "←", "↖", "↑", "↗"];

function arrowed(text: string, [from, to]: readonly [Point, Point]): string {
  const x = to.x - from.x;
  const y = to.y - from.y;
  const across = Math.abs(x) > 0.45 * Math.abs(y) ? Math.sign(x) : 0;
  const down = Math.abs(y) > 0.45 * Math.abs(x) ? Math.sign(y) : 0;
  if (across === 0 && down === 0) return text;
  const arrow = arrows[down === 0 ? 2 - 2 * across : down > 0 ? 2 - across : 6 + across]!;
  // The selector keeps phones from drawing a diagonal arrow as an emoji.
  return across > 0 ? `${text} ${arrow}\ufe0e` : `${arrow}\ufe0e ${text}`;
}

/** The labels lie above all dots. */
export function drawFlights(staging: Staging, placed: readonly PlacedFlight[]): SvgElement[] {
  const markOf = ({ from, isLost }: Flight, shapes: readonly SvgElement[]) =>
    group(classes("lc-sc-message", actorClass(staging, from), isLost && "lc-sc-lost"), shapes);
  const identified = ({ envelope }: Flight, mark: SvgElement) => ({
    ...mark,
    attributes: { ...mark.attributes, "data-envelope": envelope },
  });
  const dots = placed.flatMap(({ flight, box, text, dot }) => {
    if (dot === null) return [];
    const shape = flight.isLost
      ? path(`M${pointIn(dot)}m-4 -4l8 8m0 -8l-8 8`, "lc-sc-tear")
      : circle(dot, DOT / 2, "");
    if (text === null) return identified(flight, markOf(flight, [shape]));
    return markOf(flight, [shape, line(dot, nearestIn(grown(box, -4), dot), "lc-sc-tie")]);
  });
  const labels = placed.flatMap(({ flight, box, text }) => {
    if (text === null) return [];
    const shapes = [rectangle(box, "", LABEL_HEIGHT / 2), write(text, middleOf(box), "small", "lc-sc-bold")];
    return identified(flight, markOf(flight, shapes));
  });
  return [...dots, ...labels];
}
