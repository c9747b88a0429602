/** The two axes of a chart, with labels that fit a phone. */
import { type Chart, type ChartPoint, isDrawn, shortened } from "./chart.ts";
import { type Extent, extentOf, linearScale, logarithmicScale, type Scale, type Tick } from "./scale.ts";
import { numberText } from "./words.ts";

/** In pixels: the width of the plot on a phone, and the width and height of a character of a label. */
export const measures = { narrow: 240, character: 6.4, line: 16 };

export type XLabel = { readonly at: number; readonly lines: readonly string[] };

export type XAxis = {
  readonly at: (x: ChartPoint[0]) => number;
  /** The share of the width that the bars of one x have together. */
  readonly band: number;
  readonly labels: readonly XLabel[];
  readonly isSlanted: boolean;
};

export function axesOf(chart: Chart): { readonly x: XAxis; readonly y: Scale } {
  const drawn = chart.series.flatMap(({ points }) => points.filter((point) => isDrawn(chart, point)));
  const ys = drawn.map(([, y]) => y!);
  const y = yScale(chart, ys);
  if (chart.categories !== null) return { x: categoryAxis(chart.categories), y };
  const xs = drawn.map(([x]) => Number(x));
  return { x: chart.kind === "bars" ? barAxis(chart, xs) : numberAxis(xScale(chart, xs), 0), y };
}

/** Bars start at 0. Lines and points also do, unless that would waste more than half of the height. */
function yScale({ kind, y }: Chart, values: readonly number[]): Scale {
  const [least, greatest] = extentOf(y.upTo === undefined ? values : [...values, y.upTo]);
  // The shortest bar of a logarithmic axis needs some height, even if its value is a power of ten.
  if (y.isLogarithmic) return logarithmicScale([kind === "bars" ? least * 0.9 : least, greatest], 6);
  const hasZero = kind === "bars" || (least > 0 && least <= greatest / 2);
  const extent: Extent = hasZero ? [Math.min(least, 0), Math.max(greatest, 0)] : [least, greatest];
  return linearScale(extent, 6, values.every(Number.isInteger));
}

/** The scale with the most labels that do not overlap. */
function xScale({ x }: Chart, values: readonly number[]): Scale {
  const extent = extentOf(values);
  const hasOnlyIntegers = values.every(Number.isInteger);
  const scales = [8, 6, 4, 3, 2].map((count) =>
    x.isLogarithmic ? logarithmicScale(extent, count) : linearScale(extent, count, hasOnlyIntegers),
  );
  return scales.find(({ ticks }) => fit(ticks)) ?? scales.at(-1)!;
}

const fit = (ticks: readonly Tick[]): boolean =>
  ticks.slice(1).every(({ at, text }, place) => {
    const before = ticks[place]!;
    const needed = ((text.length + before.text.length) / 2 + 1) * measures.character;
    return (at - before.at) * measures.narrow >= needed;
  });

function numberAxis({ at, ticks }: Scale, band: number): XAxis {
  const few = [1, 2, 3].map((nth) => ticks.filter((_, place) => place % nth === 0)).find(fit);
  const labels = (few ?? ticks.slice(0, 1)).map((tick) => ({ at: tick.at, lines: [tick.text] }));
  return { at: (x) => at(Number(x)), band, labels, isSlanted: false };
}

/** An axis for whole numbers. A linear one ends exactly at its extent, so half a bar below 0 adds no negative label. */
export function rangeAxis(extent: Extent, isLogarithmic: boolean): XAxis {
  if (isLogarithmic) return numberAxis(logarithmicScale(extent, 4), 0);
  const scale = linearScale(extent, 6, true);
  const first = scale.at(extent[0]);
  const last = scale.at(extent[1]);
  const inside = (place: number) => (place - first) / (last - first);
  const ticks = scale.ticks
    .map(({ at, text }) => ({ at: inside(at), text }))
    .filter(({ at }) => at >= 0 && at <= 1);
  return numberAxis(ticks.length === 0 ? scale : { at: (value) => inside(scale.at(value)), ticks }, 0);
}

/** Bars are as wide as the smallest distance between two of them allows. If there is room, each has its label. */
function barAxis(chart: Chart, all: readonly number[]): XAxis {
  const values = [...new Set(all)].sort((a, b) => a - b);
  const scale = xScale(chart, values);
  const places = values.map(scale.at);
  const first = places[0]!;
  const last = places.at(-1)!;
  const gap = Math.max(1e-9, Math.min(1, ...places.slice(1).map((place, before) => place - places[before]!)));
  const length = last - first + gap;
  const inside = (place: number) => (place - first + gap / 2) / length;
  const at = (value: number) => inside(scale.at(value));
  const own = values.map((value) => ({ at: at(value), text: numberText(value) }));
  const round = scale.ticks
    .map((tick) => ({ ...tick, at: inside(tick.at) }))
    .filter((tick) => tick.at >= 0 && tick.at <= 1);
  const ticks = fit(own) ? own : round.length > 1 ? round : [own[0]!, own.at(-1)!];
  return numberAxis({ at, ticks }, gap / length);
}

/** Names are wrapped if their words fit below their bars. Otherwise they are slanted, and some may be left out. */
function categoryAxis(names: readonly string[]): XAxis {
  const band = 1 / names.length;
  const places = new Map(names.map((name, place) => [name, (place + 0.5) * band]));
  const at = (x: ChartPoint[0]) => places.get(String(x))!;
  const room = Math.floor((measures.narrow * band) / measures.character);
  const wrapped = names.map((name) => ({ at: at(name), lines: wrap(name, room) }));
  if (wrapped.every(({ lines }) => lines.length <= 3 && lines.every((line) => line.length <= room)))
    return { at, band, labels: wrapped, isSlanted: false };
  const nth = Math.ceil((measures.line * 1.1) / (measures.narrow * band));
  const labels = names
    .filter((_, place) => place % nth === 0)
    .map((name) => ({ at: at(name), lines: [shortened(name, 24)] }));
  return { at, band, labels, isSlanted: true };
}

function wrap(text: string, room: number): string[] {
  const lines: string[] = [];
  for (const word of text.trim().split(/\s+/)) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + word.length <= room) lines.push(`${lines.pop()} ${word}`);
    else lines.push(word);
  }
  return lines;
}
