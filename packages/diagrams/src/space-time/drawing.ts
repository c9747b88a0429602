import type { EventKind, Fate } from "@lightcone/simulation";
import type { TimerOutcome } from "@lightcone/simulation/parts";
import type { RoleLabel } from "../state/role-label.ts";

/**
 * A space-time diagram with all positions computed. It can be written as SVG or drawn over. Positions are in pixels,
 * rounded to a tenth. Paths are in SVG notation.
 */
export type Drawing = {
  readonly orientation: Orientation;
  /** The size of the whole picture. */
  readonly width: number;
  readonly height: number;
  /** The part of the picture that is drawn. */
  readonly window: Stretch;
  /** One sentence that describes the whole picture. */
  readonly summary: string;
  readonly lanes: readonly Lane[];
  readonly roles: readonly RoleMark[];
  readonly axis: Axis;
  readonly stabilization: Stabilization | null;
  readonly cuts: readonly CutMark[];
  readonly timers: readonly TimerMark[];
  readonly arrows: readonly Arrow[];
  readonly events: readonly EventMark[];
  readonly labels: readonly Label[];
  /**
   * Set if there is too much to draw every mark: bars instead of single marks, and the numbers of events and messages.
   * The only events drawn individually are then crashes and violations.
   */
  readonly dense: {
    readonly bars: readonly DensityMark[];
    readonly events: number;
    readonly envelopes: number;
  } | null;
};

/** The density of events at a node: bars across its lane, as one path. */
export type DensityMark = { readonly node: number; readonly path: string };

/** Time runs to the right (wide screens) or down (phones). */
export type Orientation = "horizontal" | "vertical";

/** A part of a drawing between two positions along its time axis (pixels). */
export type Stretch = { readonly from: number; readonly to: number };

export type Point = { readonly x: number; readonly y: number };

/** The line of a process: the stretches in which the node was up, dotted where time is folded. */
export type Lane = {
  readonly node: number;
  readonly name: string;
  readonly fullName: string;
  readonly nameAt: Point;
  readonly pieces: readonly { readonly from: Point; readonly to: Point; readonly folded: boolean }[];
};

/** The stretch of a line in which its node has one role and term, and the event with which it began. */
export type RoleMark = {
  readonly node: number;
  readonly event: number;
  readonly roleLabel: RoleLabel;
  readonly from: Point;
  readonly to: Point;
};

export type Axis = {
  readonly unit: string;
  readonly unitAt: Point;
  readonly ticks: readonly Tick[];
  readonly folds: readonly Fold[];
  /** A note that the run continued, if the execution contains only its beginning. */
  readonly more: { readonly text: string; readonly at: Point } | null;
};

/** A round moment: a thin line across all lanes, and a number if there is room. */
export type Tick = {
  readonly from: Point;
  readonly to: Point;
  readonly text: string | null;
  readonly textAt: Point;
};

/** A stretch of time in which nothing happens. It is drawn short, with a tear through it. */
export type Fold = {
  readonly tear: string;
  readonly from: Point;
  readonly to: Point;
  readonly title: string;
};

/**
 * Global stabilization time. Delays have no bound before it, and that time is shaded. The line is null if stabilization
 * comes after the drawn time.
 */
export type Stabilization = {
  readonly line: { readonly from: Point; readonly to: Point } | null;
  readonly shade: { readonly at: Point; readonly width: number; readonly height: number } | null;
  readonly text: string;
  readonly textAt: Point;
  readonly anchor: "middle" | "end";
  readonly title: string;
};

/** A partition: a band between the lanes that it separates, for as long as it lasts. */
export type CutMark = {
  readonly cut: number;
  readonly bands: readonly { readonly at: Point; readonly width: number; readonly height: number }[];
  /** A path of the gaps in the bands, through which messages pass on links that the partition does not cut. */
  readonly openings: string;
  readonly title: string;
};

export type TimerMark = {
  readonly timer: number;
  readonly node: number;
  /** The events that set it and in which it fired. */
  readonly setBy: number;
  readonly firedBy: number | null;
  readonly outcome: TimerOutcome;
  readonly path: string;
  readonly title: string;
};

export type Arrow = {
  readonly envelope: number;
  readonly from: number;
  /** The events that sent and delivered it. */
  readonly sentBy: number;
  readonly deliveredBy: number | null;
  readonly fate: Fate;
  /** The index of its message type, in order of first use. */
  readonly type: number;
  readonly path: string;
  /**
   * The path of its end: an arrowhead at the receiver, a cross if it was lost, a bar at a crashed node, or an open end.
   */
  readonly end: string;
  readonly title: string;
};

export type EventMark = {
  readonly event: number;
  readonly node: number;
  readonly kind: EventKind;
  readonly at: Point;
  /** The radius within which a pointer selects this event. */
  readonly reach: number;
  readonly violates: boolean;
  readonly sentence: string;
};

export type Label = {
  readonly kind: "message" | "timer" | "crash" | "violation" | "cut" | "role";
  /** The node whose role it names. */
  readonly node?: number;
  readonly event: number | null;
  readonly envelope: number | null;
  readonly text: string;
  /** The middle of its baseline. */
  readonly at: Point;
  /** The reading direction as cosine and sine, either along its arrow or horizontal. */
  readonly direction: { readonly cosine: number; readonly sine: number };
};
