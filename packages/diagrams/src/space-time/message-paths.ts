import type { Execution, ExecutionEnvelope } from "@lightcone/simulation";
import { endOf, heldUntil } from "@lightcone/simulation/parts";
import { type Frame, OVERHANG } from "./frame.ts";
import { HELD_SHARE, heldShare } from "./held.ts";
import type { Layout } from "./layout.ts";
import { position } from "./scale.ts";
import { spotOf } from "./spots.ts";

/** How the path of a message ends. `open`: it continues beyond the drawn time. */
export type End = "head" | "cross" | "bar" | "open";

type Place = { readonly along: number; readonly across: number };

/** The path of a message in the layout's own directions, and its end. */
export type MessagePath = { readonly envelope: number; readonly points: readonly Place[]; readonly end: End };

/**
 * The minimum distance between an open end and the sender's line, in gaps between lanes, so that the end is visible. It
 * grows with the time in transit, which separates several messages of one sender.
 */
const OPEN_END = { least: 0.25, spread: 0.4 };

/**
 * How far the path of a message to its own sender extends from the lane, and how far along time it leaves and returns.
 */
const LOOP = { out: 17, along: 5 };

/**
 * The paths of these messages. The slope of a line is the delay. A lost message has no delay, so it is drawn with the
 * median delay of the execution and ends half-way between two lanes, where no process is. A line bends at a fold,
 * because the time scale changes there.
 */
export function messagePathsOf(layout: Layout, envelopes: readonly number[]): MessagePath[] {
  const { execution, frame, spots, timetable } = layout;
  const typical = timetable.typicalDelay ?? Math.ceil(40 / frame.scale.perMicro);
  return envelopes.map((index) => {
    const envelope = execution.envelopes[index]!;
    const { from, to, sentBy, sentAt, deliveredBy } = envelope;
    const end = endingOf(execution, envelope);
    const delivery = end === "head" ? spotOf(spots, deliveredBy ?? -1) : undefined;
    const message: Traveling = {
      end,
      source: spotOf(spots, sentBy) ?? { along: position(frame.scale, sentAt), across: frame.lanes[from]! },
      target: delivery?.across ?? frame.lanes[to]!,
      lanes: Math.abs(frame.rows[to]! - frame.rows[from]!),
      sentAt,
      delay: Math.max((envelope.arrivesAt ?? sentAt + typical) - sentAt, 0),
    };
    if (from === to) return { envelope: index, points: loop(message, frame), end };
    const releasedAt = heldUntil(execution, envelope);
    const points = releasedAt === null ? crossing(message, frame) : heldCrossing(message, releasedAt, frame);
    return { envelope: index, points, end };
  });
}

type Traveling = {
  readonly end: End;
  readonly source: Place;
  /** The position of the receiver across the lanes, and the number of lanes between the two nodes. */
  readonly target: number;
  readonly lanes: number;
  /** Microseconds. */
  readonly sentAt: number;
  readonly delay: number;
};

function endingOf(execution: Execution, { fate, arrivesAt, deliveredBy }: ExecutionEnvelope): End {
  if (fate === "lost") return "cross";
  if (fate === "corrupted" || fate === "omitted") return "bar";
  if (fate === "delivered" && execution.events[deliveredBy ?? -1] !== undefined) return "head";
  return fate === "to-crashed" && arrivesAt !== null && arrivesAt <= endOf(execution) ? "bar" : "open";
}

function crossing(message: Traveling, frame: Frame): Place[] {
  const { source, target, sentAt, delay } = message;
  const { share, along, bend } = finish(message, frame);
  const across = (part: number) => source.across + part * (target - source.across);
  const folds = frame.scale.pieces.filter((piece) => piece.folded);
  const between = folds
    .flatMap(({ fromMicros, toMicros }) => [fromMicros, toMicros])
    .filter((micros) => micros > sentAt && position(frame.scale, micros) < along)
    .map((micros) => ({
      along: position(frame.scale, micros),
      across: across(Math.min((bend * (micros - sentAt)) / delay, share)),
    }));
  return [source, ...between, { along, across: across(share) }];
}

/** The path of a message that stays on its sender's side of a partition, and crosses after the repair. */
function heldCrossing(
  { source, target, lanes, sentAt, delay }: Traveling,
  releasedAt: number,
  frame: Frame,
): Place[] {
  const times = { sentAt, releasedAt, arrivesAt: sentAt + delay };
  const waiting = HELD_SHARE / Math.max(1, lanes);
  const at = (along: number, share: number) => ({
    along,
    across: source.across + share * (target - source.across),
  });
  const limit = frame.end + OVERHANG;
  const last = (frame.scale.pieces.at(-1)?.toMicros ?? 0) + OVERHANG / frame.scale.perMicro;
  const arrival = position(frame.scale, times.arrivesAt);
  const tip =
    arrival <= limit ? at(arrival, 1) : at(limit, Math.max(waiting, heldShare(times, last, waiting)));
  const bends = frame.scale.pieces
    .flatMap(({ folded, fromMicros, toMicros }) => (folded ? [fromMicros, toMicros] : []))
    .concat(releasedAt)
    .filter((micros) => micros > sentAt)
    .sort((a, b) => a - b)
    .map((micros) => at(position(frame.scale, micros), heldShare(times, micros, waiting)));
  return [source, ...bends.filter(({ along }) => along < tip.along), tip];
}

type Finish = { readonly share: number; readonly along: number; readonly bend: number };

/**
 * The end of a path: how much of the distance it covers, its position along time, and how much steeper it is than the
 * exact line.
 */
function finish({ end, source, lanes, sentAt, delay }: Traveling, frame: Frame): Finish {
  if (end === "cross") {
    const share = (Math.floor(lanes * 0.6) + 0.5) / lanes;
    const along = Math.min(position(frame.scale, sentAt + share * delay), frame.end + OVERHANG / 2);
    return { share, along, bend: 1 };
  }
  const arrival = position(frame.scale, sentAt + delay);
  const limit = frame.end + OVERHANG;
  if (arrival <= limit) return { share: 1, along: arrival, bend: 1 };
  const last = (frame.scale.pieces.at(-1)?.toMicros ?? 0) + OVERHANG / frame.scale.perMicro;
  const exact = (last - sentAt) / delay;
  const waited = (limit - source.along) / (limit - frame.start);
  const share = Math.max(exact, (OPEN_END.least + OPEN_END.spread * waited) / lanes);
  return { share, along: limit, bend: share / exact };
}

/**
 * A message to its own sender leaves the lane on the side away from the timers and returns. If the delay is short, the
 * path makes a wide loop.
 */
function loop({ end, source, target, sentAt, delay }: Traveling, frame: Frame): Place[] {
  const arrival = position(frame.scale, sentAt + delay);
  const last = Math.min(arrival, frame.end + OVERHANG);
  const lean = arrival - source.along > 3 * LOOP.along ? LOOP.along : -LOOP.along;
  const at = (along: number) => ({ along, across: Math.max(source.across, target) + LOOP.out });
  const out = [source, at(source.along + lean)];
  if (end === "cross") return [...out, at((source.along + last) / 2)];
  return last < arrival ? [...out, at(last)] : [...out, at(last - lean), { along: last, across: target }];
}
