import { once } from "@lightcone/base";
import type { Execution } from "@lightcone/simulation";
import { stepFilter } from "../debug/step-filter.ts";
import { messageType } from "../words/message.ts";
import type { Orientation } from "./drawing.ts";
import { type Frame, frameFor } from "./frame.ts";
import { type Spots, spotsOf } from "./spots.ts";
import { type Timetable, timetableOf } from "./timetable.ts";
import type { UntypedWording } from "../words/untyped-wording.ts";
import { english, type Wording } from "../words/wording.ts";

/** What a reader has hidden. */
export type Hidden = {
  readonly nodes: ReadonlySet<number>;
  /** Names of message types, as in `messageTypes`. */
  readonly types: ReadonlySet<string>;
  /** Whether the steps that change no state are hidden. */
  readonly idleSteps?: boolean;
  /** The id of a client's request. Everything that is not on its path is hidden. */
  readonly allButRequest?: string | null;
  /** Indices of events. All other events are hidden. */
  readonly allButEvents?: ReadonlySet<number> | null;
};

export type LayoutOptions = {
  /** Whether time runs to the right or down. */
  readonly orientation: Orientation;
  /**
   * Pixels. A horizontal drawing has at least this width. It becomes wider if a node has too many events, and the page
   * then scrolls it. A vertical drawing has exactly this width (320 is enough) and becomes as long as its events need.
   */
  readonly width: number;
  /** How many times wider (or longer) time is drawn. Default 1. */
  readonly zoom?: number;
  readonly hidden?: Hidden;
  /** Pixels: the wanted height of a horizontal drawing, which then moves its lanes and events closer. */
  readonly slideHeight?: number;
};

/** The positions of everything in an execution. `draw` draws a window of it. */
export type Layout = {
  readonly execution: Execution;
  readonly frame: Frame;
  readonly spots: Spots;
  readonly timetable: Timetable;
  readonly types: MessageTypes;
  /** The language of the labels. The default is English, and only scenes have another one. */
  readonly t?: UntypedWording;
  /**
   * The visible items. Hiding a message type also hides the deliveries of its messages. Hiding a node does not hide the
   * deliveries of its messages at other nodes.
   */
  readonly shows: {
    readonly node: (node: number) => boolean;
    readonly event: (event: number) => boolean;
    readonly envelope: (envelope: number) => boolean;
    readonly timer: (timer: number) => boolean;
  };
};

/** Lays out an execution in linear time. */
export function layOut(execution: Execution, { hidden, ...options }: LayoutOptions): Required<Layout> {
  const frame = frameFor(execution, { ...options, ...(hidden && { hidden: hidden.nodes }) });
  const types = messageTypes(execution);
  const isHidden = types.names.map((name) => hidden?.types.has(name) ?? false);
  const { events, envelopes, timers } = execution;
  const kept = stepFilter(
    execution,
    hidden?.idleSteps ?? false,
    hidden?.allButRequest ?? null,
    hidden?.allButEvents,
  );
  const node = (place: number) => frame.rows[place] !== -1;
  const isOfShownType = (index: number) => !isHidden[types.of(envelopes[index]!.message)];
  return {
    execution,
    frame,
    spots: spotsOf(execution, frame),
    timetable: timetableOf(execution),
    t: english,
    types,
    shows: {
      node,
      envelope: (index) => {
        const { from, to } = envelopes[index]!;
        return node(from) && node(to) && isOfShownType(index) && kept.envelope(index);
      },
      timer: (index) =>
        node(timers[index]!.node) && kept.event(timers[index]!.firedBy ?? timers[index]!.setBy),
      event: (index) => {
        const event = events[index]!;
        return (
          node(event.node) &&
          kept.event(index) &&
          (event.envelope === undefined || isOfShownType(event.envelope))
        );
      },
    },
  };
}

/** @internal The language of a layout's labels, with typed keys. */
export const layoutWording = ({ t }: Layout): Wording => t ?? english;

/** The types of messages in order of first use, and the type of each message (by index). */
export type MessageTypes = {
  readonly names: readonly string[];
  readonly of: (message: number) => number;
};

/** The message types of an execution. The result is cached. */
export const messageTypes = once(({ messages, envelopes }: Execution): MessageTypes => {
  const numbers = new Map<string, number>();
  const byMessage = new Int32Array(messages.length).fill(-1);
  for (const { message } of envelopes) {
    if (byMessage[message] !== -1) continue;
    const name = messageType(messages[message] ?? null);
    const number = numbers.get(name) ?? numbers.size;
    numbers.set(name, number);
    byMessage[message] = number;
  }
  return { names: [...numbers.keys()], of: (message) => byMessage[message] ?? 0 };
});
