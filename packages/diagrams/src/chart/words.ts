/** A chart in words: its numbers, a description of the picture, and a table. */
import { counted, groupDigits, listed } from "@lightcone/base";
import { grouped } from "../shown/numbers.ts";
import { type Chart, type ChartAxis, type ChartPoint, isDrawn } from "./chart.ts";

/** A number with at most this many significant digits, except that integers keep all. */
export function numberText(value: number, digits = 12): string {
  const rounded = Number.isSafeInteger(value) ? value : Number(value.toPrecision(digits));
  const size = Math.abs(rounded);
  if (size !== 0 && (size >= 1e15 || size < 1e-5)) return rounded.toExponential().replace("+", "");
  const [whole = "", part] = String(rounded).split(".");
  return groupDigits(whole) + (part === undefined ? "" : `.${part}`);
}

const withUnit = (name: string, { unit }: ChartAxis) => (unit === null ? name : `${name} (${unit})`);

export const axisTitle = (axis: ChartAxis): string =>
  withUnit(axis.label, axis) + (axis.isLogarithmic ? ", logarithmic scale" : "");

const xText = (x: ChartPoint[0]) => (typeof x === "string" ? x : numberText(x));
const yText = (y: number | null) => (y === null ? "no value" : numberText(y, 6));

const kindNames = { line: "Line chart", points: "Scatter plot", bars: "Bar chart" } as const;

/** Describes the picture: its kind, its axes, and the shape of each series from left to right. */
export function chartSentence(chart: Chart): string {
  const { kind, x, y, series } = chart;
  const shapes = series.map(({ name, points }) => `${name} ${shapeOf(chart, points)}.`);
  return [`${kindNames[kind]}: ${withUnit(y.label, y)} by ${withUnit(x.label, x)}.`, ...shapes].join(" ");
}

const told = ([x, y]: ChartPoint) => `${yText(y)} at ${xText(x)}`;

/** Up to this number, all categories are read out. */
const FEW_CATEGORIES = 6;

/** The start, the highest and the lowest point in their order, and the end. */
function shapeOf({ categories }: Chart, all: readonly ChartPoint[]): string {
  const places = categories && new Map(categories.map((name, place) => [name, place]));
  const placeOf = ([x]: ChartPoint) => places?.get(String(x)) ?? Number(x);
  const points = all.filter(([, y]) => y !== null).sort((a, b) => placeOf(a) - placeOf(b));
  if (points.length === 0) return "has no values";
  if (points.length === 1 || (categories !== null && points.length <= FEW_CATEGORIES))
    return `is ${listed(points.map(told))}`;
  const lowest = points.reduce((a, b) => (b[1]! < a[1]! ? b : a));
  const highest = points.reduce((a, b) => (b[1]! > a[1]! ? b : a));
  if (lowest === highest) return `is ${yText(lowest[1])} at every point`;
  // Points above each other form a cloud, which has no course.
  if (new Set(points.map(([x]) => x)).size <= points.length / 2)
    return `ranges from ${told(lowest)} to ${told(highest)}`;
  const turns = points
    .slice(1, -1)
    .filter((point) => point === lowest || point === highest)
    .map((point) => `${point === highest ? "rises to a peak" : "falls to a low"} of ${told(point)}`);
  return [`starts with ${told(points[0]!)}`, ...turns, `and ends with ${told(points.at(-1)!)}`].join(", ");
}

/** Says which points the picture cannot show. */
export function missingPoints(chart: Chart): string[] {
  const missing = chart.series.flatMap(({ points }) => points.filter((point) => !isDrawn(chart, point)));
  const empty = missing.filter(([, y]) => y === null).length;
  const reasons = [
    [empty, "y is NaN, infinite or missing"],
    [missing.length - empty, "a logarithmic axis shows only values above 0"],
  ] as const;
  return reasons
    .filter(([count]) => count > 0)
    .map(([count, why]) => `${counted(count, "point is", "points are")} not drawn: ${why}.`);
}

/** A table whose rows are written only when they are needed. */
export type ChartRows = {
  readonly columns: readonly string[];
  readonly count: number;
  readonly rowAt: (place: number) => readonly string[];
};

/** One row for each x, with a column for each series. If a series repeats an x, each point has its own row. */
export function chartRows({ x, y, series }: Chart): ChartRows {
  const values = series.map(({ points }) => new Map(points));
  if (series.some(({ points }, place) => values[place]!.size < points.length)) {
    const all = series.flatMap(({ name, points }) => points.map((point) => ({ name, point })));
    const from = series.length > 1 ? 0 : 1;
    return {
      columns: ["Series", withUnit(x.label, x), withUnit(y.label, y)].slice(from),
      count: all.length,
      rowAt: (place) =>
        [all[place]!.name, xText(all[place]!.point[0]), yText(all[place]!.point[1])].slice(from),
    };
  }
  const xs = [...new Set(values.flatMap((each) => [...each.keys()]))];
  if (typeof xs[0] === "number") xs.sort((a, b) => Number(a) - Number(b));
  return {
    columns: [withUnit(x.label, x), ...series.map(({ name }) => withUnit(name, y))],
    count: xs.length,
    rowAt: (place) => [xText(xs[place]!), ...values.map((each) => yText(each.get(xs[place]!) ?? null))],
  };
}

export type ChartTable = {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** Says that rows are left out; null if the table is complete. */
  readonly note: string | null;
};

/** The table for places without pages. Of a long table, it keeps evenly spaced rows, with the first and the last. */
export function chartTable(chart: Chart, mostRows = 200): ChartTable {
  const { columns, count, rowAt } = chartRows(chart);
  const length = Math.min(count, mostRows);
  const rows = Array.from({ length }, (_, row) => rowAt(Math.round((row * (count - 1)) / (length - 1 || 1))));
  const note = `The table has ${grouped(length)} of ${grouped(count)} rows, at even distances.`;
  return { columns, rows, note: length < count ? note : null };
}
