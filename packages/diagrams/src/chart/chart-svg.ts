/**
 * Draws a chart. Horizontal positions are percentages, so the served drawing fits every width while its text and
 * symbols keep their size. Chart libraries need a DOM and a known width.
 */
import { element, type SvgElement } from "../svg/element.ts";
import { nodeClass } from "../svg/style-sheet.ts";
import { axesOf, measures, type XAxis } from "./axes.ts";
import { type Chart, isDrawn } from "./chart.ts";
import type { Scale } from "./scale.ts";
import { type Spot, thinnedLine, thinnedPoints } from "./thin.ts";
import { chartSentence, missingPoints, numberText } from "./words.ts";

export const plotHeight = 220;

/** The number of symbols in a chart, and the number of points up to which a line has symbols. */
const most = { symbols: 2_400, symbolsOnLine: 30 };

export type ChartDrawing = {
  /** The plot. Its labels are outside of it, in the margins. */
  readonly svg: SvgElement;
  /** In pixels. */
  readonly margins: Readonly<Record<"top" | "right" | "bottom" | "left", number>>;
  /** Empty if the title of the y axis already names the only series. */
  readonly legend: readonly { readonly name: string; readonly sample: SvgElement }[];
  /** Sentences about points that the picture does not show. */
  readonly notes: readonly string[];
};

export function drawChart(chart: Chart): ChartDrawing {
  const { x, y } = axesOf(chart);
  const spots = spotsOf(chart, { x, y });
  const known = spots.map((each) => each.filter((spot) => spot.y !== null));
  const count = chart.series.length;
  const symbols =
    chart.kind === "points" ? known.map((each) => thinnedPoints(each, most.symbols / count)) : [];
  const hasSymbols = (place: number) =>
    chart.kind === "bars" ? count > 1 : chart.kind === "points" || known[place]!.length <= most.symbolsOnLine;
  const base = chart.y.isLogarithmic ? 0 : Math.min(1, Math.max(0, y.at(0)));

  const marksOf = (place: number): SvgElement[] => {
    const marked = (some: readonly Spot[]) =>
      hasSymbols(place) ? some.map((spot) => symbol(place, percent(spot.x), pixels(spot.y!))) : [];
    if (chart.kind === "points") return marked(symbols[place]!);
    if (chart.kind === "line") return [line(spots[place]!), ...marked(known[place]!)];
    const width = (x.band * 0.8) / count;
    const own = known[place]!.map((spot) => ({ ...spot, x: spot.x + (place - (count - 1) / 2) * width }));
    const points = chart.series[place]!.points.filter((point) => isDrawn(chart, point));
    const isSparse = count === 1 && own.length === points.length && own.length <= FEW_BARS;
    const values = isSparse ? own.map((spot, i) => valueAbove(spot, points[i]![1]!, base)) : [];
    return [...own.map((spot) => bar(spot, width, base)), ...marked(own), ...values];
  };

  const hasLegend = count > 1 || chart.series[0]!.name !== chart.y.label;
  const isThinned = symbols.some((each, place) => each.length < known[place]!.length);
  return {
    ...drawPlot(
      { x, y },
      base,
      chartSentence(chart),
      chart.series.map((_, place) => element("g", { class: seriesClass(place) }, marksOf(place))),
    ),
    legend: (hasLegend ? chart.series : []).map(({ name }, place) => ({
      name,
      sample: sampleOf(chart.kind, place, hasSymbols(place)),
    })),
    notes: [
      ...missingPoints(chart),
      ...(isThinned ? ["Points that are close together are drawn as one."] : []),
    ],
  };
}

/** The points of each series, as shares of the plot's width and height. */
export const spotsOf = (chart: Chart, { x, y }: ReturnType<typeof axesOf>): Spot[][] =>
  chart.series.map(({ points }) =>
    points
      .filter((point) => !chart.x.isLogarithmic || Number(point[0]) > 0)
      .map((point) => ({ x: x.at(point[0]), y: isDrawn(chart, point) ? y.at(point[1]!) : null })),
  );

/** The axes with marks on them. The x axis crosses at the share `base` of the height. */
export const drawPlot = (
  { x, y }: { readonly x: XAxis; readonly y: Scale },
  base: number,
  sentence: string,
  marks: readonly SvgElement[],
): Pick<ChartDrawing, "svg" | "margins"> => ({
  svg: element(
    "svg",
    { class: rootClass, width: "100%", height: plotHeight, role: "img", "aria-label": sentence },
    [
      // Otherwise each inner `svg` would be a picture without a name.
      element("g", { "aria-hidden": "true" }, [...yAxis(y, base), ...xAxis(x), ...marks]),
    ],
  ),
  margins: marginsOf(x, y),
});

export const rootClass = "lc-diagram lc-plot";

export const seriesClass = (place: number) => `${nodeClass(place)} lc-series-${place}`;

const rounded = (value: number) => Math.round(value * 100) / 100;
export const percent = (share: number) => `${rounded(share * 100)}%`;
const pixels = (share: number) => rounded((1 - share) * plotHeight);

/** A circle, a square, a triangle, a diamond, a triangle on its tip, and a cross. */
const shapes = [
  "M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0",
  "M-3.5-3.5h7v7h-7z",
  "M0-5L5 4H-5z",
  "M0-5L5 0L0 5L-5 0z",
  "M0 5L5-4H-5z",
  "M-1.5-5h3v3.5H5v3H1.5V5h-3V1.5H-5v-3h3.5z",
];

const symbol = (place: number, x: string | number, y: number): SvgElement =>
  element("svg", { x, y }, [element("path", { class: "lc-plot-symbol", d: shapes[place]! })]);

/** The line is stretched with the plot. A point between two gaps is a dot. */
function line(spots: readonly Spot[]): SvgElement {
  const kept = thinnedLine(spots.toSorted((a, b) => a.x - b.x));
  const steps = kept.map(({ x, y }, place) => {
    if (y === null) return "";
    const to = `${rounded(x * 1_000)} ${pixels(y)}`;
    return kept[place - 1]?.y == null ? `M${to}h0.01` : `L${to}`;
  });
  const stretched = { viewBox: `0 0 1000 ${plotHeight}`, preserveAspectRatio: "none" };
  return element("svg", { width: "100%", height: plotHeight, ...stretched }, [
    element("path", { class: "lc-plot-line", d: steps.join("") }),
  ]);
}

/** A bar with the value 0 keeps a little height, because a missing bar means something else. */
export const bar = ({ x, y }: Spot, width: number, base: number): SvgElement =>
  element("rect", {
    class: "lc-plot-bar",
    x: percent(x - width / 2),
    width: percent(Math.max(width, 0.001)),
    y: pixels(Math.max(y!, base)),
    height: Math.max(0.5, rounded(Math.abs(y! - base) * plotHeight)),
  });

/** Up to this number, bars have room for their values, which distinguish a small one from zero. */
const FEW_BARS = 5;

/** The value of a bar that reaches the top of the plot is inside the bar. */
function valueAbove({ x, y }: Spot, value: number, base: number): SvgElement {
  const top = pixels(Math.max(y!, base));
  const text = numberText(value, Number.isInteger(value) ? 6 : 3);
  return element(
    "text",
    { class: "lc-plot-value", x: percent(x), y: rounded(top < 10 ? top + 15 : top - 5) },
    [text],
  );
}

export function sampleOf(kind: Chart["kind"], place: number, hasSymbol: boolean): SvgElement {
  const marks = {
    line: [element("path", { class: "lc-plot-line", d: "M1 8H35" })],
    bars: [element("rect", { class: "lc-plot-bar", x: 8, y: 6, width: 20, height: 9 })],
    points: [],
  }[kind];
  return element("svg", { class: rootClass, width: 36, height: 16, "aria-hidden": "true" }, [
    element("g", { class: seriesClass(place) }, [
      ...marks,
      ...(hasSymbol ? [symbol(place, 18, kind === "bars" ? 6 : 8)] : []),
    ]),
  ]);
}

const across = (share: number, name: string) =>
  element("line", { class: name, x1: 0, x2: "100%", y1: pixels(share), y2: pixels(share) });

const yAxis = ({ ticks }: Scale, base: number): SvgElement[] => [
  ...ticks.flatMap(({ at, text }) => [
    across(at, "lc-tick"),
    element("text", { class: "lc-plot-end", x: -8, y: pixels(at) + 4 }, [text]),
  ]),
  across(base, "lc-plot-axis"),
];

const xAxis = ({ labels, isSlanted }: XAxis): SvgElement[] =>
  labels.map(({ at, lines }) =>
    element("svg", { x: percent(at), y: plotHeight }, [
      element("path", { class: "lc-plot-axis", d: "M0 0v4" }),
      ...lines.map((text, row) =>
        element(
          "text",
          isSlanted
            ? { class: "lc-plot-end", transform: "translate(4 12) rotate(-60)" }
            : { y: 20 + row * measures.line },
          [text],
        ),
      ),
    ]),
  );

function marginsOf({ labels, isSlanted }: XAxis, { ticks }: Scale): ChartDrawing["margins"] {
  const widthOf = (texts: readonly string[]) =>
    Math.max(...texts.map(({ length }) => length)) * measures.character;
  const first = labels[0]!;
  const last = labels.at(-1)!;
  const rows = Math.max(...labels.map(({ lines }) => lines.length));
  // At 60 degrees, a label needs half of its length to the left, and 0.87 of it downward.
  const slanted = widthOf(labels.flatMap(({ lines }) => lines));
  const toTheLeft = (isSlanted ? slanted : widthOf(first.lines)) / 2 - first.at * measures.narrow;
  const toTheRight = isSlanted ? 0 : widthOf(last.lines) / 2 - (1 - last.at) * measures.narrow;
  return {
    top: 10,
    right: Math.ceil(Math.max(6, toTheRight + 2)),
    bottom: Math.ceil(isSlanted ? 16 + slanted * 0.87 : 9 + rows * measures.line),
    left: Math.ceil(Math.max(widthOf(ticks.map(({ text }) => text)) + 10, toTheLeft + 2)),
  };
}
