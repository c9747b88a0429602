import { plainCount } from "@lightcone/base";
import type { Execution } from "@lightcone/simulation";
import { endOf, linksOf } from "@lightcone/simulation/parts";
import { duration } from "../words/duration.ts";
import { brief } from "../words/visible.ts";
import { arrowsOf } from "./arrows.ts";
import { axisOf } from "./axis.ts";
import { cutsOf } from "./cuts.ts";
import { densityOf } from "./density.ts";
import type { Drawing, Stretch } from "./drawing.ts";
import { labelsIn } from "./labels.ts";
import { lanesOf } from "./lanes.ts";
import type { Layout } from "./layout.ts";
import { messagePathsOf } from "./message-paths.ts";
import { rolesOf } from "./roles.ts";
import { eventMarks } from "./spots.ts";
import { stabilizationOf } from "./stabilization.ts";
import { timersOf } from "./timers.ts";
import { type Marks, marksIn, wholeOf } from "./window.ts";

export type DrawOptions = {
  /** The visible part along time (pixels). Default: all. */
  readonly window?: Stretch;
  /**
   * The maximum number of events and messages that are drawn individually. If there are more, bars show their number.
   * Default: no limit.
   */
  readonly most?: number;
};

/**
 * Draws the visible part of a layout. Every mark has the same position as in the whole drawing. The work grows with the
 * visible part and only logarithmically with the rest.
 */
export function draw(
  layout: Layout,
  { window = wholeOf(layout), most = Infinity }: DrawOptions = {},
): Drawing {
  const { execution, frame } = layout;
  const seen = marksIn(layout, window);
  const isDense = seen.events.length + seen.envelopes.length > most;
  return {
    orientation: frame.orientation,
    width: frame.width,
    height: frame.height,
    window,
    summary: summaryOf(execution),
    axis: axisOf(execution, frame, window),
    stabilization: stabilizationOf(layout, window),
    lanes: lanesOf(layout, window),
    roles: rolesOf(layout, window),
    cuts: cutsOf(layout, window, isDense ? [] : seen.envelopes),
    ...(isDense ? denseMarks(layout, window, seen) : singleMarks(layout, window, seen)),
  };
}

type Seen = Pick<Drawing, "timers" | "arrows" | "events" | "labels" | "dense">;

function singleMarks(layout: Layout, window: Stretch, { timers, envelopes, events }: Marks): Seen {
  return {
    timers: timersOf(layout, timers).marks,
    arrows: arrowsOf(layout, messagePathsOf(layout, envelopes)),
    events: eventMarks(layout, events),
    labels: labelsIn(layout, window),
    dense: null,
  };
}

/** The maximum number of crashes and violations that are marked in a dense drawing. More would hide one another. */
const MARKED = 200;

function denseMarks(layout: Layout, window: Stretch, { events, envelopes }: Marks): Seen {
  const { execution } = layout;
  const { violations } = linksOf(execution);
  const marked = events.filter(
    (event) => violations[event]!.length > 0 || execution.events[event]!.kind === "crash",
  );
  return {
    timers: [],
    arrows: [],
    events: eventMarks(layout, marked.slice(0, MARKED)),
    labels: [],
    dense: { bars: densityOf(layout, window), events: events.length, envelopes: envelopes.length },
  };
}

function summaryOf(execution: Execution): string {
  const { nodes, events, envelopes, cuts, violations, model } = execution;
  const sizes = [
    plainCount(nodes.length, "node"),
    plainCount(events.length, "event"),
    plainCount(envelopes.length, "message"),
    ...(cuts.length === 0 ? [] : [plainCount(cuts.length, "partition")]),
  ];
  const broken =
    violations.length === 0 ? "" : ` ${plainCount(violations.length, "violation")} of its properties.`;
  const name = brief(execution.protocol, 60);
  const assumptions = brief(model, 120);
  return `Space-time diagram of ${name}: ${sizes.join(", ")} in ${duration(endOf(execution))}; ${assumptions}.${broken}`;
}
