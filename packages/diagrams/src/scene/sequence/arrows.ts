/** The arrows of a sequence diagram. One is level, in the row of its arrival, unless it is delayed or that would show a wrong order. */
import { spanOf } from "../../cluster/clock.ts";
import { roughDuration } from "../../words/duration.ts";
import { isBadNews, withoutCross } from "../conflict.ts";
import { delayOf, isDelayed } from "../delays.ts";
import type { Staging } from "../staging.ts";
import type { Beat } from "./beats.ts";
import { blamedMessage } from "./blame.ts";
import { type Excerpt, isFold } from "./excerpt.ts";
import { arrowLabel, headerWords, weightOf } from "./messages.ts";

export type Arrow = {
  readonly envelope: number;
  readonly from: number;
  readonly to: number;
  readonly label: string;
  /** A remark after the label, such as the time that a slow message takes. */
  readonly remark: () => string;
  /** A "lost" message vanishes on its way, a "vain" one at its receiver, and an "open" one has not arrived by the end. */
  readonly end: "delivered" | "lost" | "vain" | "open";
  readonly isLevel: boolean;
  readonly isSlow: boolean;
  readonly isDelayed: boolean;
  readonly isWrong: boolean;
  /** Whether a check fails when the message is sent or arrives. */
  readonly isBlamed: boolean;
  readonly weight: number;
};

/** A long time lasts at least `delays` usual delays and `share` of the diagram. */
const LONG = { delays: 4, share: 0.06 };

/** The time from which a wait or a delay is worth a remark, in microseconds. */
export function longTime({ layout }: Staging, { beats }: Excerpt): number {
  const last = beats.findLast(
    (item): item is Beat => !isFold(item) && (item.arrival !== null || item.sent.length > 0),
  );
  const { start } = spanOf(layout);
  return Math.max(
    1,
    LONG.delays * (layout.timetable.typicalDelay ?? 0),
    LONG.share * ((last?.micros ?? start) - start),
  );
}

/** The arrows of an excerpt, by their envelopes. */
export function arrowsOf(staging: Staging, excerpt: Excerpt): Map<number, Arrow> {
  const { execution, focus, t } = staging;
  const { envelopes, appearance } = execution;
  const beats = excerpt.beats.filter((item): item is Beat => !isFold(item));
  const departures = new Map(beats.flatMap(({ sent }, place) => sent.map((one) => [one, place] as const)));
  const arrivals = new Map(
    beats.flatMap(({ arrival }, place) => (arrival === null ? [] : [[arrival, place]])),
  );
  const long = longTime(staging, excerpt);
  const blamed = beats.flatMap((beat) => blamedMessage(staging, beat) ?? []);

  function arrowOf(envelope: number): Arrow {
    const { from, to, fate, deliveredBy, isCopy } = envelopes[envelope]!;
    const departure = departures.get(envelope);
    const arrival = arrivals.get(envelope);
    const end =
      arrival !== undefined ? (fate === "delivered" ? fate : "vain") : fate === "lost" ? fate : "open";
    const label = arrowLabel(staging, envelope);
    const delay = delayOf(envelopes[envelope]!);
    const isLate = isDelayed(execution, envelope);
    const isSlow = end === "delivered" && (delay >= long || isLate);
    const remarks = () => [
      focus !== null && headerWords(staging, envelope),
      isCopy && t("duplicate"),
      isLate && t("delayed"),
      isSlow && t("takes", { time: roughDuration(delay) }),
      end === "open" && t("onItsWay"),
      end === "vain" && fate === "corrupted" && t("damaged"),
    ];
    const isWhole = departure !== undefined && arrival !== undefined;
    const slants =
      isWhole &&
      (isLate || beats.slice(departure + 1, arrival).some((beat) => comesBetween(staging, envelope, beat)));
    const isBlamed =
      blamed.includes(envelope) ||
      (deliveredBy === focus?.event && focus.marked.includes(to) && !staging.servers.includes(to));
    return {
      envelope,
      from,
      to,
      label: withoutCross(label),
      remark: () => remarks().filter(Boolean).join(", "),
      end,
      isLevel: from === to || !slants,
      isSlow,
      isDelayed: isLate,
      isWrong:
        isBadNews(label) || isBlamed || (end === "delivered" && deliveredBy === appearance?.wrongAnswer),
      isBlamed,
      weight: weightOf(staging, envelope),
    };
  }
  const drawn = new Set([...departures.keys(), ...arrivals.keys()]);
  const arrows = [...drawn].map(arrowOf);
  // Messages that leave together and are equally quick look alike, so that they do not cross.
  const timeOf = ({ envelope }: Arrow) => envelopes[envelope]!.sentAt;
  const slanting = new Set(
    arrows.filter((arrow) => !arrow.isLevel && !arrow.isSlow && !arrow.isDelayed).map(timeOf),
  );
  const slantsToo = (arrow: Arrow) =>
    slanting.has(timeOf(arrow)) &&
    arrow.from !== arrow.to &&
    departures.has(arrow.envelope) &&
    arrivals.has(arrow.envelope);
  return new Map(
    arrows.map((arrow) => [arrow.envelope, slantsToo(arrow) ? { ...arrow, isLevel: false } : arrow]),
  );
}

/** Whether a beat during the journey of a message must be drawn below its departure. */
function comesBetween({ execution, layout, servers, focus }: Staging, envelope: number, beat: Beat): boolean {
  const { from, to, sentAt, sentBy } = execution.envelopes[envelope]!;
  const other = execution.envelopes[beat.arrival ?? -1];
  if (beat.cut !== null || (beat.mark !== null && (beat.node === from || beat.node === to))) return true;
  if (beat.news.some(({ node }) => node === from)) return true;
  // In a story, a message that reaches the sender in the same instant and changes nothing may as well have come first.
  if (focus === null && beat.node === from && beat.micros === sentAt) return beat.sent.length > 0;
  // A copy of a broadcast that the sender gets itself is part of the same step.
  if (beat.node === from) return beat.sent.length > 0 || (other !== undefined && other.sentBy !== sentBy);
  if (other === undefined) return false;
  // Whether a request began before another client had its answer decides what it may read.
  if (!servers.includes(from) && !servers.includes(other.to)) return true;
  if (other.from === from && other.to === to) return beat.arrival! > envelope;
  // Messages that leave at about the same time do not overtake each other.
  return other.sentAt > sentAt + (layout.timetable.typicalDelay ?? 0) / 2;
}
