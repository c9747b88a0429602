/** The layout of a scene's space-time view: the run in the clients' words, without machinery, fitted into the frame. */
import type { Execution } from "@lightcone/simulation";
import { linksOf } from "@lightcone/simulation/parts";
import { type Frame, frameFor, OVERHANG } from "../../space-time/frame.ts";
import { type Layout, layOut } from "../../space-time/layout.ts";
import { position, zoomed } from "../../space-time/scale.ts";
import { textWidth } from "../../space-time/type-size.ts";
import { roleLabelOf } from "../../state/role-label.ts";
import { nodeName } from "../../words/message.ts";
import { labelsOf } from "../labels.ts";
import { idleNodes, SMALL_CLUSTER } from "../seats.ts";
import type { Staging } from "../staging.ts";
import type { FloorSize } from "./floor.ts";
import { clamp } from "./marks.ts";

export type Timeline = {
  readonly layout: Layout;
  /** The factor by which the layout is magnified in the frame. */
  readonly magnification: number;
  /** The space for the nodes' final roles. It lies beyond the layout, so that no label is placed there. */
  readonly margin: number;
};

/** The least space along time for each event of the busiest lane. A run that needs more than the frame has pages. */
const EVENT = { horizontal: 6, vertical: 13 };
/** The distances across the lanes: above the first, between two, and from the last to the bottom. */
const ACROSS = { top: 20, leastGap: 15, mostGap: 84, bottom: 34, numbers: 22 };
/** A frame with this much height for each lane has room for larger text. */
const ROOMY = 56;

type Size = Omit<FloorSize, "magnification">;

const isUprightIn = ({ isUpright, height }: Size) => isUpright && height > 300;

/** The idle nodes that get no lane. Those that the other views of a small cluster draw keep theirs, if there is room. */
export function nodesWithoutLane({ execution, servers, focus }: Staging, size: Size): ReadonlySet<number> {
  const idle = new Set([...idleNodes(execution)].filter((node) => !focus?.nodes.includes(node)));
  const unseated = new Set([...idle].filter((node) => !servers.includes(node)));
  const fitsWithout = (hidden: ReadonlySet<number>) =>
    isUprightIn(size)
      ? namesFitAbove(execution, size.width - 8, hidden)
      : heightOfLanes(execution.nodes.length - hidden.size) <= size.height;
  return servers.length <= SMALL_CLUSTER && fitsWithout(unseated) ? unseated : idle;
}

const heightOfLanes = (count: number) => ACROSS.top + ACROSS.bottom + ACROSS.leastGap * (count - 1);

/** The `idle` nodes get no lane. */
export function timelineOf(staging: Staging, size: Size, idle: ReadonlySet<number>): Timeline {
  const execution = reworded(staging);
  const count = execution.nodes.length - idle.size;
  const isUpright = isUprightIn(size);
  const isDown = isUpright && namesFitAbove(execution, size.width - 8, idle);
  const needed = heightOfLanes(count);
  const isRoomy = size.width >= 700 && size.height >= ROOMY * count;
  const magnification = isDown ? 1 : isRoomy ? 1.15 : Math.min(1, size.height / needed);
  // A run with too many lanes to go down a phone goes across it, on pages.
  const width = (isUpright && !isDown ? 2 * size.width : size.width) / magnification;
  const height = size.height / magnification;
  const usual = layOut(execution, {
    orientation: isDown ? "vertical" : "horizontal",
    width: width - 8,
    slideHeight: height,
    hidden: { nodes: idle, types: new Set() },
  });
  const shows = withoutMachinery(usual);
  const margin = isDown ? 22 : Math.min(widestRole(staging), size.width / 3.5);
  const busiest = Math.max(...linksOf(execution).byNode.map((own) => own.filter(shows.event).length));
  const room = (isDown ? height : width) - usual.frame.start - OVERHANG - margin - 4;
  const length = Math.max(room, busiest * EVENT[usual.frame.orientation]);
  const frame = withLength(isDown ? usual.frame : withHeight(usual.frame, count, height), length);
  const spots = {
    along: Float64Array.from(execution.events, ({ at }) => position(frame.scale, at)),
    across: Float64Array.from(execution.events, ({ node }) => frame.lanes[node]!),
  };
  return { layout: { ...usual, frame, spots, shows, t: staging.t }, magnification, margin };
}

function namesFitAbove(execution: Execution, width: number, hidden: ReadonlySet<number>): boolean {
  const { gap } = frameFor(execution, { orientation: "vertical", width, hidden });
  return execution.nodes.every(
    (_, node) => hidden.has(node) || textWidth(nodeName(execution, node), "name") <= gap - 6,
  );
}

function widestRole({ samples, t }: Staging): number {
  const widths = samples.map((view) => textWidth(roleLabelOf(view, t)?.text ?? "", "label"));
  return Math.max(0, ...widths);
}

function withHeight(frame: Frame, count: number, height: number): Frame {
  const free = height - ACROSS.top - ACROSS.bottom;
  // Labels above the first lane and below the last one need about a quarter of a gap each.
  const gap = clamp(free / (count - 0.5), ACROSS.leastGap, ACROSS.mostGap);
  const first = ACROSS.top + (free - gap * (count - 1)) / 2;
  const lanes = frame.rows.map((row) => (row === -1 ? NaN : first + row * gap));
  return { ...frame, height, lanes, gap, axis: height - ACROSS.numbers };
}

function withLength(frame: Frame, length: number): Frame {
  const folded = frame.scale.pieces.reduce(
    (sum, piece) => sum + (piece.folded ? piece.to - piece.from : 0),
    0,
  );
  const scale = zoomed(frame.scale, Math.max(1, length - folded) / (frame.end - frame.start - folded));
  const end = scale.pieces.at(-1)!.to;
  const whole = end + OVERHANG;
  return {
    ...frame,
    scale,
    end,
    ...(frame.orientation === "horizontal" ? { width: whole } : { height: whole }),
  };
}

/** Hides starts, writes to disks, the timers of clients, and timers that never fire. */
function withoutMachinery({ execution, shows }: Layout): Layout["shows"] {
  const { events, timers, nodes, clients } = execution;
  const { violations } = linksOf(execution);
  const isMachinery = (event: number) => {
    const { kind, node } = events[event]!;
    return kind === "start" || kind === "sync" || (kind === "timer" && node >= nodes.length - clients);
  };
  return {
    ...shows,
    event: (event) => shows.event(event) && (!isMachinery(event) || violations[event]!.length > 0),
    timer(timer) {
      const { firedBy } = timers[timer]!;
      return firedBy !== null && firedBy < events.length && shows.timer(timer) && !isMachinery(firedBy);
    },
  };
}

function reworded(staging: Staging): Execution {
  const { execution } = staging;
  const { appearance, events, timers, gst } = execution;
  const wrong = events[appearance?.wrongAnswer ?? -1]?.envelope;
  const mustLabel = [...(wrong === undefined ? [] : [wrong]), ...(appearance?.mustLabel ?? [])];
  return {
    ...execution,
    gst: gst || null,
    // A timer has no rail here, so its name belongs at the event in which it fires.
    timers: timers.map((timer) => ({ ...timer, setBy: timer.firedBy ?? timer.setBy })),
    appearance: { ...appearance, labels: labelsOf(staging), mustLabel },
  };
}
