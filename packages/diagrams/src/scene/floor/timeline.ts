/** The space-time view of a scene: the past, each node's role at the tip of its line, and faintly the messages to come. A long run has pages. */
import type { Drawing, Label, Point, Stabilization } from "../../space-time/drawing.ts";
import { place } from "../../space-time/frame.ts";
import { type Layout, layoutWording } from "../../space-time/layout.ts";
import { travelersAt } from "../../space-time/moment.ts";
import { position } from "../../space-time/scale.ts";
import { draw } from "../../space-time/space-time.ts";
import { shortened, textWidth, wrap } from "../../space-time/type-size.ts";
import { wholeOf } from "../../space-time/window.ts";
import { element, type SvgElement } from "../../svg/element.ts";
import { headerSvg } from "../../svg/header.ts";
import { sketchedArrows } from "../../svg/sketch.ts";
import { nodeClass } from "../../svg/style-sheet.ts";
import { sketchSvg } from "../../svg/svg.ts";
import { textElement } from "../../svg/text.ts";
import { isBadNews } from "../conflict.ts";
import type { Moment } from "../moment.ts";
import type { Staging } from "../staging.ts";
import type { Floor, FloorSize, Target } from "./floor.ts";
import { grayLanes } from "./colors.ts";
import { boxAround, circle, clamp, group, line } from "./marks.ts";
import { omittedNote } from "./omitted.ts";
import { nodesWithoutLane, timelineOf } from "./timeline-layout.ts";
import { isTranslated } from "../../words/wording.ts";

const MOST_MARKS = 1_200;
/** The distance from the tip of a line to its role. */
const TIP = 14;

/** One frame's length of the run. Its parts are drawn once, and each moment only uncovers more of them. */
type Page = {
  readonly drawing: Drawing;
  /** The names and the axis, which are always visible. */
  readonly header: SvgElement["children"];
  readonly grid: SvgElement["children"];
  /** The lines and arrows, which are cut off at the present. */
  readonly lines: SvgElement["children"];
  /** All arrows, faintly, so that the first step already has the shape of the run. */
  readonly preview: SvgElement;
  /** The name of the stabilization time. It is not among the lines, because the present would cut it in two. */
  readonly gstCaption: SvgElement | null;
};

export function timelineFloor(staging: Staging, size: FloorSize): Floor {
  const hidden = nodesWithoutLane(staging, size);
  const missed = [...hidden].filter((node) => !staging.offstage.includes(node));
  const note = staging.focus ? [] : omittedNote({ idle: missed.length }, size.height, staging.t);
  const height = size.height - 14 * note.length;
  const { layout, magnification, margin } = timelineOf(staging, { ...size, height }, hidden);
  const { execution, frame, timetable } = layout;
  const isDown = frame.orientation === "vertical";
  const length = (isDown ? height : size.width) / magnification;
  const depth = isDown ? 28 : frame.start - 8;
  const last = Math.max(0, wholeOf(layout).to + margin - length);
  const stride = 0.6 * (length - depth - margin);
  const grays = grayLanes(staging);
  const pages = new Map<number, Page>();

  function front(moment: Moment): ReturnType<Floor["front"]> {
    const now = Math.min(position(frame.scale, moment.now.micros), frame.end);
    const from = clamp(Math.ceil((now + TIP + margin - length) / stride) * stride, 0, last);
    if (!pages.has(from)) pages.set(from, pageOf(layout, from + depth, from + length, depth, staging.idle));
    const { drawing, header, grid, lines, preview, gstCaption } = pages.get(from)!;
    const isOver = moment.now.micros >= execution.endedAt || now >= frame.end;
    /** Shows the part of the page up to a position along time. */
    const upTo = (to: number, children: SvgElement["children"]) => {
      const extent = Math.max(0.1, Math.min(to, from + length) - from - depth);
      const view = isDown ? [0, from + depth, frame.width, extent] : [from + depth, 0, extent, frame.height];
      const corner = place(frame, depth, 0);
      return element(
        "svg",
        { ...corner, width: view[2]!, height: view[3]!, viewBox: view.join(" ") },
        children,
      );
    };
    const hasHappened = (event: number | null) =>
      event !== null && timetable.ranks[event]! <= timetable.ranks[moment.now.event]!;
    const events = drawing.events.filter(({ event }) => hasHappened(event));
    const wrong = events.filter(({ node, event }) => {
      const { isToldWrong, speech } = moment.members[node]!;
      return event === execution.appearance?.wrongAnswer || (isToldWrong && speech?.event === event);
    });
    const labels = pastLabels(layout, drawing, isOver ? Infinity : now, hasHappened).map((label) =>
      wrong.some(({ event }) => execution.events[event]!.envelope === label.envelope)
        ? { ...label, kind: "violation" as const, text: `✗ ${label.text}` }
        : label,
    );
    const isStable = execution.gst !== null && execution.gst <= moment.now.micros;
    const travelers = isOver ? [] : travelersAt(layout, now);
    const acting = events.findLast(({ node }) => moment.members[node]!.acts);
    const marks = element(
      "g",
      { class: `lc-sc-timeline lc-${frame.orientation} ${grays}`, transform: `scale(${magnification})` },
      [
        upTo(Infinity, isOver ? grid : [...grid, preview]),
        upTo(isOver ? Infinity : now, isOver || now > frame.start ? lines : []),
        upTo(Infinity, [
          ...(acting ? [circle(acting.at, 10, `lc-sc-halo ${nodeClass(acting.node)}`)] : []),
          ...wrong.map(({ at }) => circle(at, 10, "lc-sc-replaced")),
          ...(gstCaption && (isStable || isOver) ? [gstCaption] : []),
          ...sketchSvg({ ...blank(drawing), labels, events }).children,
          ...travelers.map(({ at, from: sender }) => circle(at, 3.5, `lc-sc-disc ${nodeClass(sender)}`)),
          ...presentRoles(layout, moment, now, from + length),
        ]),
        ...header,
      ],
    );
    const onScreen = ({ x, y }: Point): Point =>
      isDown ? { x, y: y - from } : { x: (x - from) * magnification, y: y * magnification };
    const heads = staging.servers.filter(layout.shows.node).map((node): Target => {
      const at = onScreen(place(frame, from + depth / 2, frame.lanes[node]!));
      return { thing: { kind: "node", node }, box: boxAround(at, isDown ? 40 : depth * magnification, 28) };
    });
    const dots = travelers.map(({ envelope, at }): Target => ({
      thing: { kind: "message", envelope },
      box: boxAround(onScreen(at), 12, 12),
    }));
    return { marks, targets: [...heads, ...dots] };
  }
  return { width: size.width, height: size.height, back: () => group("", note), front };
}

function pageOf(layout: Layout, from: number, to: number, depth: number, idle: readonly number[]): Page {
  const { frame } = layout;
  const drawing = draw(layout, { window: { from, to }, most: MOST_MARKS });
  const empty = blank(drawing);
  const { folds } = drawing.axis;
  const { stabilization } = drawing;
  const future = frame.lanes
    .filter((lane) => !Number.isNaN(lane))
    .map((lane) => line(place(frame, frame.start, lane), place(frame, frame.end, lane), "lc-sc-future"));
  /** Whether the edges of the page leave a text whole. Its estimated width is generous. */
  const isWhole = ({ at, text, direction }: Pick<Label, "at" | "text" | "direction">) => {
    const isDown = frame.orientation === "vertical";
    const half = (textWidth(text, "label") / 2) * Math.abs(isDown ? direction.sine : direction.cosine);
    return isDown
      ? at.y - half - 8 >= from && at.y + half <= to
      : at.x - 0.8 * half >= from && at.x + 0.9 * half <= to;
  };
  const direction = { cosine: 1, sine: 0 };
  const ticks = drawing.axis.ticks.map((tick) =>
    isWhole({ at: tick.textAt, text: tick.text ?? "", direction }) ? tick : { ...tick, text: null },
  );
  const isGstWhole =
    stabilization && isWhole({ at: middleOf(stabilization), text: stabilization.text, direction });
  // The lane of an idle node stays dotted.
  const lanes = drawing.lanes.filter(({ node }) => !idle.includes(node));
  const lines = sketchSvg({
    ...drawing,
    lanes,
    axis: { ...empty.axis, folds },
    timers: [],
    labels: [],
    events: [],
    stabilization: stabilization && { ...stabilization, text: "" },
  });
  return {
    drawing: { ...drawing, labels: drawing.labels.filter(isWhole) },
    gstCaption: isGstWhole ? captionOf(stabilization) : null,
    header: headerSvg(drawing, depth).children.slice(1),
    grid: [...sketchSvg({ ...empty, axis: { ...empty.axis, ticks } }).children, ...future],
    preview: group("lc-sc-preview", sketchedArrows(drawing.arrows)),
    lines: (isTranslated(layoutWording(layout)) ? withoutTooltips(lines) : lines).children,
  };
}

const captionOf = ({ text, textAt, anchor }: Stabilization) =>
  group("lc-gst", [textElement(text, textAt, { class: `lc-label lc-anchor-${anchor}` })]);

const middleOf = ({ text, textAt: { x, y }, anchor }: Stabilization): Point => ({
  x: anchor === "end" ? x - textWidth(text, "label") / 2 : x,
  y,
});

/** The tooltips are Inspect's sentences, which are English. */
const withoutTooltips = (mark: SvgElement): SvgElement => ({
  ...mark,
  children: mark.children
    .filter((child) => typeof child === "string" || child.tag !== "title")
    .map((child) => (typeof child === "string" ? child : withoutTooltips(child))),
});

const blank = (drawing: Drawing): Drawing => ({
  ...drawing,
  axis: { ...drawing.axis, ticks: [], folds: [], unit: "", more: null },
  lanes: [],
  roles: [],
  cuts: [],
  timers: [],
  arrows: [],
  events: [],
  labels: [],
  stabilization: null,
  dense: null,
});

/** The labels of everything that has happened up to a position along time. */
function pastLabels(
  { execution, frame }: Layout,
  { labels, roles }: Drawing,
  now: number,
  hasHappened: (event: number | null) => boolean,
): Label[] {
  const isDown = frame.orientation === "vertical";
  const along = ({ x, y }: Point) => (isDown ? y : x);
  const isTold = (execution.appearance?.narration ?? execution.captions) !== undefined;
  return labels.filter(({ kind, event, envelope, at, text }) => {
    // The caption names a violation. In a run with its own captions, the names of timers are only machinery.
    if (kind === "violation" || (kind === "timer" && isTold)) return false;
    const isPassed = along(at) + (isDown ? 0 : textWidth(text, "label") / 2) <= now;
    const sent = execution.envelopes[envelope ?? -1];
    if (sent) return hasHappened(sent.sentBy) && (isPassed || hasHappened(sent.deliveredBy));
    if (kind !== "role") return event === null ? isPassed : hasHappened(event);
    const own = roles.find((role) => role.event === event);
    if (own === undefined || !hasHappened(event)) return false;
    // A long role that reaches the next line would seem to be that node's.
    if (isDown && Math.abs(at.x - own.from.x) > 0.55 * frame.gap) return false;
    const present = Math.min(now, frame.end);
    if (along(own.to) + 1 <= present + 0.1)
      return along(at) >= along(own.from) - 6 && along(at) <= along(own.to) + 4;
    // A role that lasts is named at the tip, and also at its event once the tip has moved on.
    const end = along(at) + (isDown ? 0 : textWidth(text, "label") / 2);
    return execution.events[event!]!.kind !== "start" && end + TIP <= present;
  });
}

function presentRoles({ frame, shows }: Layout, { members }: Moment, now: number, end: number): SvgElement[] {
  const isDown = frame.orientation === "vertical";
  const room = isDown ? Math.min(frame.gap, 90) : end - now - TIP;
  return members.flatMap(({ node, roleLabel, condition }) => {
    if (!roleLabel || condition === "crashed" || !shows.node(node)) return [];
    const { text, short } = roleLabel;
    const words = textWidth(text, "label") <= room ? text : short;
    const lane = frame.lanes[node]!;
    const [first, ...rest] = wrap(words, room + 8, "label");
    const lines = rest.length > 0 && frame.gap >= 26 ? [first!, rest.join(" ")] : [words];
    return lines.map((one, row) => {
      const fitting = shortened(one, room + 8, "label");
      const at = isDown
        ? { x: Math.min(lane, frame.width - textWidth(fitting, "label") / 2), y: now + TIP + 10 + 12 * row }
        : { x: now + TIP, y: lane + 10 - 6 * lines.length + 12 * row };
      return textElement(fitting, at, {
        class: `lc-label lc-sc-role ${isBadNews(text) ? "lc-sc-bad" : nodeClass(node)}`,
      });
    });
  });
}
