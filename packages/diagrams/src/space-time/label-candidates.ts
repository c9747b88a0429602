import { cutLabels } from "../words/cut.ts";
import { broken, labelTimer } from "../words/step-words.ts";
import type { Label, Point, RoleMark } from "./drawing.ts";
import { place } from "./frame.ts";
import { type Layout, layoutWording } from "./layout.ts";
import { labelTexts } from "./label-texts.ts";
import { direction, distance, moved } from "./path.ts";
import type { Rail } from "./timers.ts";
import { shortened, textWidth } from "./type-size.ts";

/** A label that may be placed in the drawing. */
export type LabelCandidate = {
  readonly kind: Label["kind"];
  readonly node?: number;
  readonly event: number | null;
  readonly envelope: number | null;
  /** The text, followed by shorter versions in case there is no room. */
  readonly texts: readonly string[];
  /** The preferred places, best first: a line to be beside, or a single point to be near. */
  readonly places: readonly (readonly Point[])[];
  /** How many lines of text it may be away from a point or a ribbon. Default 1: a distant label seems to belong elsewhere. */
  readonly rows?: number;
  /** Labels with a smaller rank are placed first. */
  readonly rank: number;
  /** One label of each group is placed before the less important labels, even if it must cross lines. */
  readonly group?: string;
};

/** The importance of labels. One label of each group has the rank `required`. Equal ranks are placed in time order. */
export const RANK = {
  violation: 0,
  crash: 1,
  cut: 1,
  required: 2,
  leader: 3,
  failed: 4,
  role: 5,
  message: 6,
  repeated: 7,
  timer: 8,
};

/** The cost of crossing a line. Labels stay legible, but they interrupt the line. */
export const COST = { fold: 4, arrow: 1, lane: 0.5, stabilization: 0.5, cut: 0.5, rail: 0.25 };

/** The maximum cost of a label. A more expensive one is left out. */
export function maxCost(rank: number): number {
  if (rank === RANK.violation) return 8;
  if (rank === RANK.crash || rank === RANK.leader) return 4;
  return rank <= RANK.role ? 2 : rank === RANK.message ? 0.9 : 0.5;
}

/**
 * The widths (pixels) to which a violated property is shortened if there is no room for all of it. The event's sentence
 * contains the full text.
 */
const PROPERTY_WIDTHS = [210, 140, 70];

/** The name of a partition is beside its band. */
export function cutCandidates(
  layout: Layout,
  walls: readonly { readonly cut: number; readonly line: readonly Point[] }[],
): LabelCandidate[] {
  const { execution } = layout;
  const t = layoutWording(layout);
  return walls.map(({ cut, line }) => ({
    kind: "cut",
    event: null,
    envelope: null,
    texts: cutLabels(execution, cut, t),
    places: [line],
    rank: RANK.cut,
  }));
}

export function messageCandidates(
  layout: Layout,
  envelopes: readonly number[],
  lines: readonly (readonly Point[])[],
): LabelCandidate[] {
  const { execution } = layout;
  const { of, names } = layout.types;
  const t = layoutWording(layout);
  const labels = labelTexts(execution, envelopes, t);
  const named = new Set(execution.appearance?.mustLabel);
  let previous = { sentBy: -1, message: -1 };
  return envelopes.flatMap((envelope, i): LabelCandidate[] => {
    const { message, sentBy, fate } = execution.envelopes[envelope]!;
    const isRepeated = previous.sentBy === sentBy && previous.message === message; // the rest of a broadcast
    previous = { sentBy, message };
    const usual = isRepeated ? RANK.repeated : RANK.message;
    const rank = fate === "delivered" || fate === "pending" ? usual : RANK.failed;
    const { texts, messages } = labels[i]!;
    const places = messages.map((other) => lines[other]!);
    if (texts.length === 0) return [];
    const candidate = { kind: "message", event: null, envelope, texts, places } as const;
    if (messages.some((other) => named.has(envelopes[other]!)))
      return [{ ...candidate, rank: RANK.required, group: `named ${envelope}` }];
    // An author's labels can divide a type: TCP's data and its acknowledgments are both of type ACK.
    const firstWord = /^\p{L}*/u.exec(execution.appearance?.labels?.[message] ?? names[of(message)]!)![0];
    return [{ ...candidate, rank, group: `${of(message)} ${firstWord}` }];
  });
}

export function eventCandidates(
  layout: Layout,
  events: readonly number[],
  points: readonly Point[],
): LabelCandidate[] {
  const { execution } = layout;
  const t = layoutWording(layout);
  const named = new Set<string>();
  return events.flatMap((event, i): LabelCandidate[] => {
    const { kind } = execution.events[event]!;
    const common = { event, envelope: null, places: [points.slice(i, i + 1)] };
    const candidates: LabelCandidate[] = [];
    for (const property of broken(execution, event)) {
      if (named.has(property)) continue;
      named.add(property);
      const name = property.split(": ")[0]!; // a long property often begins with its name
      const shorter = PROPERTY_WIDTHS.map((width) => shortened(name, width, "label"));
      const texts = [...[property, name, ...shorter].map((text) => `breaks “${text}”`), "breaks a rule"];
      // The red ring points to its label even from a distance.
      candidates.push({ ...common, kind: "violation", texts, rows: 3, rank: RANK.violation });
    }
    if (kind === "crash")
      candidates.push({ ...common, kind: "crash", texts: [t("crashLabel")], rank: RANK.crash });
    return candidates;
  });
}

/** Each timer of a node is labeled once, where it first fired. Its other rails have titles. */
export function timerCandidates(
  { execution, frame, spots }: Layout,
  rails: readonly Rail[],
  lines: readonly (readonly Point[])[],
): LabelCandidate[] {
  const named = new Set<string>();
  return rails.flatMap((rail, i): LabelCandidate[] => {
    const timer = execution.timers[rail.timer];
    if (timer === undefined || execution.events[timer.firedBy ?? -1] === undefined) return [];
    const label = labelTimer(execution, timer);
    const key = `${timer.node} ${label}`;
    if (named.has(key)) return [];
    named.add(key);
    const texts = [label];
    const fired = timer.firedBy ?? -1;
    const mark = place(frame, spots.along[fired]!, spots.across[fired]!);
    const places = [...lines.slice(i, i + 1), [mark]];
    return [{ kind: "timer", event: fired, envelope: null, texts, places, rank: RANK.timer }];
  });
}

/** A role up to this width, such as the value of a clock, is centered on its event. A longer one begins there. */
const VALUE = 50;

/** If lanes are at least this far apart, a role beyond the rails of its timers is still nearest to its own lane. */
const WIDE_GAP = 60;

/** A role is named at the event that begins it. Its label is never nearer to the next role's event. */
export function roleCandidates({ frame }: Layout, roles: readonly RoleMark[]): LabelCandidate[] {
  return roles.map(({ node, event, from, to, roleLabel: { text, short, isLeading } }) => {
    const way = direction(from, to);
    const width = textWidth(text, "label");
    const step = way.x === 0 ? 30 : width + 16;
    const length = distance(from, to);
    const near = way.x === 0 ? [0, 9, -9] : width <= VALUE ? [0, Math.abs(width / 2 - 10)] : [width / 2 - 6];
    const pieces = [...near, step / 2, 1.5 * step, 2.5 * step, 0]
      .filter((middle) => middle <= length / 2)
      .map((middle) => [moved(from, way, middle - 1), moved(from, way, middle + 1)]);
    const places = isLeading ? [...pieces, [from]] : pieces;
    // Beside a vertical line, a long text would reach the next node.
    const texts = way.x === 0 || length < step / 2 ? [short] : [text, short];
    return {
      kind: "role",
      node,
      event,
      envelope: null,
      texts,
      places,
      rows: frame.orientation === "horizontal" && frame.gap >= WIDE_GAP ? 2 : 1,
      rank: isLeading ? RANK.leader : RANK.role,
    };
  });
}
