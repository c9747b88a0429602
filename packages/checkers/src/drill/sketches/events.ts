/** A small space-time diagram without times. Time runs to the right, and downward on a phone. */
import { counted, listed } from "@lightcone/base";
import { Mistake } from "@lightcone/simulation";
import { checkedOptions, eachItem } from "@lightcone/simulation/parts";
import type { Layout, Shape, Sketch, Spot } from "../data.ts";
import { sketch } from "./sketch.ts";

type Events = {
  readonly nodes: readonly string[];
  /** Each event comes after the earlier ones of its node, and after the sending of a message that it receives. */
  readonly events: readonly {
    readonly name: string;
    readonly node: string;
    /** A short text beside the event, such as its clock. */
    readonly label?: string;
    /** Whether the field with the event's name takes the place of the label. */
    readonly hasField?: boolean;
  }[];
  /** The names of the events that send and receive each message. */
  readonly messages?: readonly { readonly from: string; readonly to: string }[];
  /** A dashed line after this number of events of each node. */
  readonly cut?: Readonly<Record<string, number>>;
};

/**
 * A sketch of events and messages, for about three nodes and ten events. Each event is a spot.
 *
 * @example
 * eventSketch({
 *   nodes: ["A", "B"],
 *   events: [
 *     { name: "a1", node: "A", label: "1, 0" },
 *     { name: "b1", node: "B", label: "1, 1" },
 *   ],
 *   messages: [{ from: "a1", to: "b1" }],
 * });
 */
export function eventSketch(given: Events): Sketch {
  checkedOptions("eventSketch", given, {
    nodes: "list",
    events: eachItem({ name: "text", node: "text", label: "text", hasField: "flag" }),
    messages: eachItem({ from: "text", to: "text" }),
    cut: "object",
  });
  const steps = stepsOf(given);
  const count = Math.max(0, ...steps.values()) + 1;
  const hasLabels = given.events.some(({ label, hasField }) => label !== undefined || hasField);
  const description = describe(given);
  const narrow = layOut(given, steps, downward(given.nodes.length, count, hasLabels));
  const fitsAcross = count <= (hasLabels ? 7 : 12);
  if (!fitsAcross) return sketch({ description, wide: narrow });
  return sketch({ description, wide: layOut(given, steps, across(given.nodes.length, count)), narrow });
}

/** The place of each event in time. */
function stepsOf({ nodes, events, messages = [] }: Events): Map<string, number> {
  const names = events.map(({ name }) => name);
  for (const { from, to } of messages)
    if (!names.includes(from) || names.indexOf(from) >= names.indexOf(to))
      throw new Mistake(
        `eventSketch has a message from "${from}" to "${to}": list both events, in this order.`,
      );
  const steps = new Map<string, number>();
  const laneOf = (name: string) => nodes.indexOf(events[names.indexOf(name)]!.node);
  // A message must cross a line between two steps, where no event can be.
  const crossesAtStep = (name: string, step: number, other: string) =>
    Math.abs(laneOf(name) - laneOf(other)) === 2 && (step - steps.get(other)!) % 2 === 0;
  const latest = new Map<string, number>();
  for (const { name, node } of events) {
    if (steps.has(name)) throw new Mistake(`eventSketch has two events "${name}": rename one.`);
    if (!nodes.includes(node))
      throw new Mistake(`The event "${name}" is at "${node}": use ${listed(nodes, "or")}.`);
    const senders = messages.filter(({ to }) => to === name).map(({ from }) => from);
    let step = Math.max(latest.get(node) ?? -1, ...senders.map((from) => steps.get(from)!)) + 1;
    if (senders.some((from) => crossesAtStep(name, step, from))) step += 1;
    steps.set(name, step);
    latest.set(node, step);
  }
  // A long arrow would pass under labels, so an event that only sends moves toward its receivers.
  const next = new Map<string, number>();
  for (const { name, node } of [...events].reverse()) {
    const receivers = messages.filter(({ from }) => from === name).map(({ to }) => to);
    const step = Math.min(next.get(node) ?? Infinity, ...receivers.map((to) => steps.get(to)!)) - 1;
    const onlySends = receivers.length > 0 && messages.every(({ to }) => to !== name);
    if (onlySends && !receivers.some((to) => crossesAtStep(name, step, to))) steps.set(name, step);
    next.set(node, steps.get(name)!);
  }
  return steps;
}

type Pair = readonly [number, number];

type Box = Omit<Spot, "name">;

type Grid = {
  readonly width: number;
  readonly height: number;
  at(lane: number, step: number): Pair;
  /** The two ends of a node's line. */
  ends(lane: number): readonly [Pair, Pair];
  /** The possible offsets from an event to its label, the preferred one first. At `dx` or `dy`, the two touch. */
  sides(lane: number, dx: number, dy: number): readonly Pair[];
};

const radius = 14;
const blank = { width: 80, height: 34 };

function across(lanes: number, steps: number): Grid {
  const y = (lane: number) => 58 + 108 * lane;
  return {
    width: 640,
    height: y(lanes - 1) + 58,
    at: (lane, step) => [44 + (584 * (step + 0.5)) / steps, y(lane)],
    ends: (lane) => [
      [18, y(lane)],
      [634, y(lane)],
    ],
    sides: (lane, dx, dy) =>
      lane === 0
        ? [[0, -dy]]
        : [0, dx / 3, -dx / 3].flatMap((shift): Pair[] => [
            [shift, dy],
            [shift, -dy],
          ]),
  };
}

function downward(lanes: number, steps: number, hasLabels: boolean): Grid {
  const gap = hasLabels ? 80 : 52;
  const x = (lane: number) => (lanes === 1 ? 160 : 44 + (232 * lane) / (lanes - 1));
  const height = 56 + gap * steps;
  return {
    width: 320,
    height,
    at: (lane, step) => [x(lane), 62 + gap * step],
    ends: (lane) => [
      [x(lane), 16],
      [x(lane), height - 2],
    ],
    sides: (lane, dx, dy) =>
      lane === 0 || lane === lanes - 1
        ? [[0, dy]]
        : [
            [0, dy],
            [-dx, 0],
            [dx, 0],
          ],
  };
}

function layOut(
  { nodes, events, messages = [], cut }: Events,
  steps: Map<string, number>,
  grid: Grid,
): Layout {
  const places = new Map(
    events.map(({ name, node }) => [name, rounded(grid.at(nodes.indexOf(node), steps.get(name)!))]),
  );
  const arrows = messages.map(({ from, to }) => between(places.get(from)!, places.get(to)!));
  const lines = nodes.flatMap((text, tone): Shape[] => {
    const points = grid.ends(tone);
    const [x, y] = points[0];
    return [
      { kind: "line", points, tone: "quiet", hasArrow: true },
      { kind: "box", x, y, width: 30, height: 28, tone, fill: "solid" },
      { kind: "text", x, y, text, tone: "paper", isBold: true },
    ];
  });
  const marks: Shape[] = [];
  const spots: Spot[] = [];
  const taken: Box[] = [];
  const cost = (box: Box) =>
    box.x + box.width / 2 > grid.width || taken.some((other) => overlap(box, other))
      ? Infinity
      : covered(box, arrows);
  for (const { name, node, label, hasField } of events) {
    const tone = nodes.indexOf(node);
    const [x, y] = places.get(name)!;
    const size = hasField ? blank : { width: 14 + widthOf(label ?? ""), height: 22 };
    const beside = grid
      .sides(tone, radius + size.width / 2, radius + size.height / 2)
      .map(([dx, dy]) => ({ x: x + Math.round(dx), y: y + dy, ...size }))
      .reduce((best, each) => (cost(each) < cost(best) ? each : best));
    if (hasField || label !== undefined) taken.push(beside);
    marks.push(
      { kind: "circle", x, y, radius, tone, fill: "paper" },
      { kind: "text", x, y, text: name, size: 14 },
    );
    spots.push(hasField ? { name, ...beside } : { name, x, y, width: 42, height: 42 });
    if (label === undefined || hasField) continue;
    lines.push({ kind: "box", ...beside, tone, fill: "paper" });
    marks.push({ kind: "text", x: beside.x, y: beside.y, text: label });
  }
  if (cut !== undefined) {
    const points = nodes.flatMap((node, lane) => {
      const last = events
        .filter((event) => event.node === node)
        .slice(0, cut[node] ?? 0)
        .at(-1);
      const step = last === undefined ? -0.4 : steps.get(last.name)! + 0.5;
      return [rounded(grid.at(lane - 0.3, step)), rounded(grid.at(lane + 0.3, step))];
    });
    marks.push({ kind: "line", points, tone: "trouble", isDashed: true });
  }
  const shapes = [
    ...lines,
    ...arrows.map((points): Shape => ({ kind: "line", points, hasArrow: true })),
    ...marks,
  ];
  return { width: grid.width, height: grid.height, shapes, spots };
}

/** An estimate in pixels. Commas and spaces are narrow. */
const widthOf = (text: string) => 4 * (text.length + text.replace(/[, ]/g, "").length);

const rounded = ([x, y]: Pair): Pair => [Math.round(x), Math.round(y)];

const along = (from: Pair, to: Pair, share: number): Pair =>
  rounded([from[0] + (to[0] - from[0]) * share, from[1] + (to[1] - from[1]) * share]);

/** The line from the edge of one event to that of another. */
function between(from: Pair, to: Pair): readonly [Pair, Pair] {
  const dx = to[0] - from[0];
  const dy = to[1] - from[1];
  const share = (radius + 1) / Math.sqrt(dx * dx + dy * dy);
  return [along(from, to, share), along(from, to, 1 - share)];
}

const overlap = (one: Box, other: Box): boolean =>
  2 * Math.abs(one.x - other.x) < one.width + other.width &&
  2 * Math.abs(one.y - other.y) < one.height + other.height;

/** How much of the arrows a box would hide. */
const covered = (box: Box, arrows: readonly (readonly [Pair, Pair])[]): number =>
  arrows
    .flatMap(([from, to]) => Array.from({ length: 21 }, (_, part) => along(from, to, part / 20)))
    .filter(([x, y]) => overlap(box, { x, y, width: 2, height: 2 })).length;

function describe({ nodes, events, messages = [], cut }: Events): string {
  const lines = nodes.map((node) => {
    const own = events
      .filter((event) => event.node === node)
      .map(({ name, label, hasField }) => (label === undefined || hasField ? name : `${name} (${label})`));
    return `${node} has ${own.join(", then ") || "no events"}.`;
  });
  const sent = messages.map(({ from, to }) => `A message goes from ${from} to ${to}.`);
  const included = cut && listed(nodes.map((node) => `${counted(cut[node] ?? 0, "event")} of ${node}`));
  return [...lines, ...sent, ...(included ? [`The cut comes after ${included}.`] : [])].join(" ");
}
