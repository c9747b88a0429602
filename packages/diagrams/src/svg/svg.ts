import { once } from "@lightcone/base";
import type { Cone } from "../cone.ts";
import { type Differences, noDifferences } from "../fork/fork.ts";
import type {
  Axis,
  CutMark,
  Drawing,
  Fold,
  Label,
  Point,
  RoleMark,
  Stabilization,
} from "../space-time/drawing.ts";
import { arrowClass, eventClass } from "./cone.ts";
import { type Attributes, element, type SvgElement } from "./element.ts";
import { labelPlates } from "./label-plates.ts";
import { laneElement } from "./lanes.ts";
import { arrowColor, arrowElement, eventElement, timerElement } from "./marks.ts";
import { sketchedArrows, sketchedEvents } from "./sketch.ts";
import { nodeClass } from "./style-sheet.ts";
import { textElement } from "./text.ts";

/**
 * A drawing as a tree of SVG elements. It has classes but no colors, which come from `styleSheet`. Events are the
 * options of a list box with a roving tab stop. Everything else is decoration, because the events' sentences describe
 * it. With a light cone, everything outside it has the class `lc-outside`. With the differences from another run,
 * events that are missing there or differ are marked.
 */
export function svg(
  drawing: Drawing,
  cone: Cone | null = null,
  differences: Differences = noDifferences,
): SvgElement {
  const arrows = drawing.arrows.map((arrow) => arrowElement(arrow, cone, differences));
  // A list box must have options.
  const events = drawing.events.length === 0 ? [] : [eventList(drawing, cone, differences)];
  return picture(drawing, cone, arrows, events, [labelPlates(drawing.labels)]);
}

/**
 * The same picture for a short moment, until the next one replaces it. Events and messages with the same look are
 * combined into one path, without interaction or labels for screen readers.
 */
export function sketchSvg(drawing: Drawing): SvgElement {
  const events = element("g", { "aria-hidden": "true" }, sketchedEvents(drawing.events));
  return picture(drawing, null, sketchedArrows(drawing.arrows), [events]);
}

function picture(
  drawing: Drawing,
  cone: Cone | null,
  arrows: readonly SvgElement[],
  events: readonly SvgElement[],
  plates: readonly SvgElement[] = [],
): SvgElement {
  const { orientation, axis, stabilization } = drawing;
  const { x, y, width, height } = viewOf(drawing);
  const decoration = { "aria-hidden": "true" };
  return element(
    "svg",
    {
      class: `lc-diagram lc-${orientation}${cone === null ? "" : " lc-coned"}`,
      viewBox: `${x} ${y} ${width} ${height}`,
      width,
      height,
      role: "group",
      "aria-label": drawing.summary,
    },
    [
      element("g", { class: "lc-time", ...decoration }, [
        ...axisElements(axis),
        ...drawing.roles.map(roleElement),
      ]),
      element(
        "g",
        { class: "lc-lanes", ...decoration },
        drawing.lanes.map((lane) => laneElement(lane, drawing, cone)),
      ),
      ...(stabilization === null ? [] : [stabilizationElement(stabilization)]),
      element("g", { class: "lc-cuts", ...decoration }, drawing.cuts.map(cutElement)),
      element(
        "g",
        { class: "lc-rails", ...decoration },
        drawing.timers.map((timer) => timerElement(timer, cone)),
      ),
      element("g", { class: "lc-arrows", ...decoration }, arrows),
      element(
        "g",
        { class: "lc-density", ...decoration },
        (drawing.dense?.bars ?? []).map(({ node, path }) =>
          element("path", { class: nodeClass(node), d: path }),
        ),
      ),
      element("g", { class: "lc-folds", ...decoration }, axis.folds.map(foldElement)),
      element("g", { class: "lc-labels", ...decoration }, [
        ...plates,
        // The shade is translucent, and tints the plates like the paper around them.
        ...(stabilization?.shade == null ? [] : [shadeElement(stabilization.shade)]),
        ...drawing.labels.map((label) => labelElement(label, drawing, cone)),
      ]),
      ...events,
    ],
  );
}

/** The visible part of the picture. */
function viewOf({ orientation, width, height, window: { from, to } }: Drawing) {
  return orientation === "horizontal"
    ? { x: from, y: 0, width: to - from, height }
    : { x: 0, y: from, width, height: to - from };
}

function eventList(
  { events, orientation }: Drawing,
  cone: Cone | null,
  differences: Differences,
): SvgElement {
  // The chosen event may lie outside the window, but the list must still be reachable by keyboard.
  const stop = (events.find(({ event }) => event === cone?.event) ?? events[0])?.event;
  return element(
    "g",
    { class: "lc-events", role: "listbox", "aria-label": "Events", "aria-orientation": orientation },
    events.map((mark) => eventElement(mark, mark.event === stop, cone, differences.get(mark.event) ?? null)),
  );
}

function lineElement(from: Point, to: Point, className: string): SvgElement {
  return element("line", { class: className, x1: from.x, y1: from.y, x2: to.x, y2: to.y });
}

function shadeElement({ at, width, height }: NonNullable<Stabilization["shade"]>): SvgElement {
  return element("rect", { class: "lc-chaos", x: at.x, y: at.y, width, height });
}

function stabilizationElement({ line, text, textAt, anchor, title }: Stabilization): SvgElement {
  return element("g", { class: "lc-gst", "aria-hidden": "true" }, [
    element("title", {}, [title]),
    ...(line === null ? [] : [lineElement(line.from, line.to, "lc-gst-line")]),
    ...(text === "" ? [] : [textElement(text, textAt, { class: `lc-label lc-anchor-${anchor}` })]),
  ]);
}

function roleElement({ from, to, roleLabel: { text, tone, isLeading } }: RoleMark): SvgElement {
  const ribbon = lineElement(from, to, `lc-ribbon ${tone}${isLeading ? " lc-leads" : ""}`);
  return { ...ribbon, children: [element("title", {}, [text])] };
}

function cutElement({ cut, bands, openings, title }: CutMark): SvgElement {
  return element("g", { class: "lc-cut", "data-cut": cut }, [
    element("title", {}, [title]),
    ...bands.map(({ at, width, height }) =>
      element("rect", { class: "lc-band", x: at.x, y: at.y, width, height }),
    ),
    ...(openings === "" ? [] : [element("path", { class: "lc-opening", d: openings })]),
  ]);
}

function axisElements({ unit, unitAt, ticks, more }: Axis): SvgElement[] {
  return [
    ...ticks.map(({ from, to }) => lineElement(from, to, "lc-tick")),
    ...ticks.flatMap(({ text, textAt }) =>
      text === null ? [] : [textElement(text, textAt, { class: "lc-number" })],
    ),
    textElement(unit, unitAt, { class: "lc-number lc-unit" }),
    ...(more === null ? [] : [textElement(more.text, more.at, { class: "lc-label lc-anchor-end" })]),
  ];
}

function foldElement({ tear, title }: Fold): SvgElement {
  return element("g", { class: "lc-fold" }, [
    element("title", {}, [title]),
    element("path", { class: "lc-edge", d: tear }),
    element("path", { class: "lc-torn", d: tear }),
  ]);
}

function labelElement(label: Label, drawing: Drawing, cone: Cone | null): SvgElement {
  const { kind, text, at, direction, event, envelope } = label;
  const arrow = envelope === null ? undefined : arrowsByEnvelope(drawing).get(envelope);
  // A partition belongs to no event, so it is never dimmed.
  const own = event === null ? "" : eventClass(event, cone);
  const coneClass = arrow === undefined ? own : arrowClass(arrow, cone);
  const owner = label.node === undefined ? "" : ` ${nodeClass(label.node)}`;
  const color = arrow === undefined ? owner : ` ${arrowColor(arrow)}`;
  return element(
    "text",
    {
      class: `lc-label lc-${kind}-label${color}${coneClass}`,
      ...(envelope === null ? {} : { "data-envelope": envelope }),
      ...placementOf(at, direction),
    },
    [text],
  );
}

/** The position of a text and its reading direction. */
function placementOf({ x, y }: Point, { cosine, sine }: Label["direction"]): Attributes {
  if (sine === 0) return { x, y };
  const turn = [cosine, sine, -sine, cosine].map((part) => part.toFixed(4)).join(" ");
  return { transform: `matrix(${turn} ${x} ${y})` };
}

const arrowsByEnvelope = once(
  ({ arrows }: Drawing) => new Map(arrows.map((arrow) => [arrow.envelope, arrow] as const)),
);
