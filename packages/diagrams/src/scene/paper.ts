/** A scene on paper, where nothing moves: a space-time diagram of each run, with the numbers of the captions. */
import { languageMarkOf } from "@lightcone/base";
import type { Execution } from "@lightcone/simulation";
import { linksOf } from "@lightcone/simulation/parts";
import { html, type Markup } from "../markup/markup.ts";
import type { Drawing } from "../space-time/drawing.ts";
import { OVERHANG, place } from "../space-time/frame.ts";
import type { Layout } from "../space-time/layout.ts";
import { position, timeScale } from "../space-time/scale.ts";
import { draw } from "../space-time/space-time.ts";
import { element, type SvgElement } from "../svg/element.ts";
import { headerSvg } from "../svg/header.ts";
import { sketchSvg } from "../svg/svg.ts";
import { areSequences } from "./floor/floors.ts";
import { circle, group, path, pointIn, write } from "./floor/marks.ts";
import { timelineOf } from "./floor/timeline-layout.ts";
import { captionList, type ListedStep, listedSteps, stepPanels, stepPicture } from "./picture.ts";
import { idleNodes } from "./seats.ts";
import type { Staging } from "./staging.ts";
import type { Panel, SharedStory } from "./story/shared-story.ts";
import { isTranslated } from "../words/wording.ts";

/** The width of a diagram in pixels. It fits between the margins of a page and of a slide. */
const WIDTH = 760;
/** The space before the names of the lanes. */
const MARGIN = 10;
/** More arrows and lines would be unreadable. */
const MOST = { messages: 60, lanes: 16 };
/** The row of numbers above the lanes: its height, and the distance between two numbers. */
const NUMBERS = { height: 24, apart: 22 };

/** The pictures and the captions. A sequence diagram stays as it is, and so does a scene without messages or in which no time passes. */
export function paperScene(panels: readonly Panel[], story: SharedStory): Markup[] {
  const { t } = panels[0]!.staging;
  const steps = listedSteps(story);
  const excerpts = panels.map(({ staging }, panel) => excerptOf(staging.execution, steps, panel));
  const moments = [...new Set(excerpts.flatMap((excerpt) => excerpt.moments))].sort((a, b) => a - b);
  const isSequence = areSequences(panels.map(({ staging }) => staging));
  if (isSequence || moments.length === 1 || excerpts.every(({ messages }) => messages.size === 0))
    return [stepPicture(panels, story, story.decisive), captionList(story, t)];
  const diagrams = panels.map(({ name, staging }, panel) => {
    const { omitted } = excerpts[panel]!;
    const note = t("omittedMessages", { count: omitted });
    return html(
      "div",
      "lc-sc-panel",
      name !== "" && html("p", {}, name),
      diagramOf(staging, excerpts[panel]!, moments, panels.length),
      omitted > 0 && html("small", languageMarkOf(t, note), note),
    );
  });
  // Logs, trees, rings and clocks are the subject of their captions, so paper has them too.
  const hasFigure = panels.length === 1 && isFigure(panels[0]!.staging);
  const state = hasFigure && stepPanels(panels, story, { step: story.decisive }, "narrow");
  return [
    html("div", "lc-sc-picture", ...diagrams),
    html("div", "lc-sc-legend", captionList(story, t), state),
  ];
}

const isFigure = ({ view }: Staging) => view !== "cards" && view !== "space-time";

/** The part of a run that its diagram shows. */
type Excerpt = {
  readonly steps: readonly ListedStep[];
  readonly messages: ReadonlySet<number>;
  /** The number of other messages in the same time. */
  readonly omitted: number;
  readonly nodes: ReadonlySet<number>;
  /** The times that must be visible, in microseconds. */
  readonly moments: readonly number[];
};

/** The messages during the listed steps. A busy run keeps only those that the steps receive and send. */
function excerptOf(execution: Execution, listed: readonly ListedStep[], panel: number): Excerpt {
  const { envelopes, events } = execution;
  const steps = listed.filter((step) => step.panel === panel || step.number === 1);
  const from = listed[0]!.micros;
  // A scene that plays by itself may have only its opening caption.
  const to = listed.at(-1)!.micros > from ? listed.at(-1)!.micros : execution.endedAt;
  const subjects = new Set(steps.map(({ subject }) => subject));
  const isReceived = (index: number) => subjects.has(envelopes[index]!.deliveredBy ?? -1);
  const during = [...envelopes.keys()].filter((index) => {
    const { sentAt } = envelopes[index]!;
    return isReceived(index) || (sentAt >= from && sentAt <= to);
  });
  const isTold = (index: number) => isReceived(index) || subjects.has(envelopes[index]!.sentBy);
  const told = during.filter(isTold);
  const isBusy = during.length > MOST.messages && steps.length > 1 && told.length > 0;
  const wanted = isBusy ? told : during;

  const nodes = new Set(steps.flatMap(({ subject }) => (subject === null ? [] : events[subject]!.node)));
  const messages = new Set<number>();
  for (const index of [...wanted.filter(isReceived), ...wanted.filter((each) => !isReceived(each))]) {
    const ends = [envelopes[index]!.from, envelopes[index]!.to];
    const added = ends.filter((node) => !nodes.has(node));
    if (messages.size === MOST.messages || (added.length > 0 && nodes.size + added.length > MOST.lanes))
      continue;
    messages.add(index);
    for (const node of added) nodes.add(node);
  }
  const times = [...messages].flatMap((index) => {
    const { sentAt, deliveredBy } = envelopes[index]!;
    const arrival = events[deliveredBy ?? -1]?.at;
    return arrival !== undefined && arrival <= to ? [sentAt, arrival] : [sentAt];
  });
  const moments = [...listed.map(({ micros }) => micros), ...times];
  return { steps, messages, omitted: during.length - messages.size, nodes, moments };
}

function diagramOf(staging: Staging, excerpt: Excerpt, moments: readonly number[], runs: number): SvgElement {
  const layout = layoutOf(staging, excerpt, moments, runs);
  const { frame } = layout;
  const depth = frame.start - 12;
  const drawing = plain(draw(layout, { window: { from: depth, to: frame.width } }));
  const { attributes, children } = sketchSvg(drawing);
  const { width } = frame;
  const height = frame.height + NUMBERS.height;
  return element(
    "svg",
    {
      class: "lc-diagram lc-floor lc-horizontal",
      viewBox: `${-MARGIN} ${-NUMBERS.height} ${width + MARGIN} ${height}`,
      role: "img",
      "aria-label": drawing.summary,
      ...(isTranslated(staging.t) && { lang: "en" }),
    },
    [
      group("lc-sc-timeline", [
        element(
          "svg",
          { x: depth, width: width - depth, height: frame.height, viewBox: attributes["viewBox"]! },
          children.filter((child) => typeof child !== "string" && child.children.length > 0),
        ),
      ]),
      ...headerSvg(drawing, depth).children.slice(1),
      numbersOf(layout, excerpt.steps),
    ],
  );
}

function layoutOf(staging: Staging, excerpt: Excerpt, moments: readonly number[], runs: number): Layout {
  const { execution } = staging;
  const others = [...execution.nodes.keys()].filter((node) => !excerpt.nodes.has(node));
  const hidden = execution.nodes.length > MOST.lanes ? new Set(others) : idleNodes(execution);
  const lanes = execution.nodes.length - hidden.size;
  const gap = lanes > 8 ? 22 : lanes > 5 || runs > 1 ? 32 : lanes > 3 ? 36 : 48;
  const size = { width: WIDTH, height: 54 + gap * (lanes - 0.5), isUpright: false };
  const { layout, magnification } = timelineOf(staging, size, hidden);
  const width = Math.round(size.width / magnification);
  const end = width - OVERHANG - 24;
  const { start } = layout.frame;
  const scale = timeScale(moments, start, end - start, layout.timetable.typicalDelay ?? 0);
  const { violations } = linksOf(execution);
  const subjects = new Set(excerpt.steps.map(({ subject }) => subject));
  const isMarked = (event: number) =>
    subjects.has(event) || /^(?:crash|recover)$/.test(execution.events[event]!.kind);
  return {
    ...layout,
    frame: { ...layout.frame, scale, end, width },
    spots: { ...layout.spots, along: Float64Array.from(execution.events, ({ at }) => position(scale, at)) },
    shows: {
      node: layout.shows.node,
      envelope: (index) => excerpt.messages.has(index),
      event: (event) => layout.shows.event(event) && (isMarked(event) || violations[event]!.length > 0),
      timer: () => false,
    },
  };
}

/** The captions name the violations, and say where the story ends. */
const plain = (drawing: Drawing): Drawing => ({
  ...drawing,
  axis: { ...drawing.axis, more: null },
  labels: drawing.labels.filter(({ kind }) => kind !== "violation"),
});

/** Each number is above its moment, or as near as its neighbors allow. A line leads to its event. */
function numbersOf({ execution, frame }: Layout, steps: readonly ListedStep[]): SvgElement {
  const wanted = steps.map(({ micros }) => position(frame.scale, micros));
  const places: number[] = [];
  for (const along of wanted) places.push(Math.max(along, (places.at(-1) ?? -Infinity) + NUMBERS.apart));
  const centers = places.map((along, index) =>
    place(frame, Math.min(along, frame.width - NUMBERS.apart * (steps.length - index - 0.4)), -11),
  );
  const lines = steps.map(({ subject }, index) => {
    const lane = subject === null ? NaN : frame.lanes[execution.events[subject]!.node]!;
    const tip = place(frame, wanted[index]!, Number.isNaN(lane) ? frame.axis : lane);
    return `M${pointIn(centers[index]!)}L${tip.x} 8V${tip.y}`;
  });
  return group("lc-sc-numbers", [
    path(lines.join(""), "lc-sc-pointer"),
    ...centers.flatMap((center, index) => [
      circle(center, 10, "lc-sc-numbered"),
      write(String(steps[index]!.number), center, "small"),
    ]),
  ]);
}
