/** Writes the name of each line beside it, so that the reader needs no legend. */
import { textWidth } from "../space-time/type-size.ts";
import { element, type SvgElement } from "../svg/element.ts";
import { axesOf } from "./axes.ts";
import { percent, plotHeight, seriesClass, spotsOf } from "./chart-svg.ts";
import type { Chart } from "./chart.ts";
import { type Spot, thinnedLine } from "./thin.ts";

/** The plot is divided into columns. In each, a line or a name covers a band of pixels, counted from the top. */
const COLUMNS = 100;
type Band = { readonly top: number; readonly bottom: number };
type Cover = readonly (Band | undefined)[];

/** In pixels: the height of a name, its distance from its own line, and the least distance from other lines. */
const NAME = { height: 14, near: 7, clear: 10 };

const anchors = { start: 0, middle: 0.5, end: 1 };

type Place = Band & {
  readonly anchor: string;
  readonly column: number;
  readonly from: number;
  readonly to: number;
};

/**
 * The names of a chart's lines in type of `fontSize` pixels, for a plot that is at least `width` pixels wide. Null if the
 * chart has no lines, or if one of them has no room for its name.
 */
export function lineNames(chart: Chart, width: number, fontSize: number): SvgElement[] | null {
  if (chart.kind !== "line") return null;
  const lines = spotsOf(chart, axesOf(chart)).map(coverOf);
  const choices = chart.series.map(({ name }, series) => {
    const length = Math.ceil((COLUMNS * textWidth(name, "name") * (fontSize / 14)) / width);
    return { name, series, places: placesBeside(lines[series]!, lines.toSpliced(series, 1), length) };
  });
  const taken: Place[] = [];
  const names: SvgElement[] = [];
  for (const { name, series, places } of choices.sort((a, b) => a.places.length - b.places.length)) {
    const place = places.find((one) => taken.every((other) => areApart(one, other)));
    if (place === undefined) return null;
    taken.push(place);
    const at = { x: percent(place.column / COLUMNS), y: Math.round(place.bottom - 3) };
    names.push(
      element("text", { class: `${seriesClass(series)} lc-plot-name lc-plot-${place.anchor}`, ...at }, [
        name,
      ]),
    );
  }
  return names;
}

const distance = (a: Band, b: Band | undefined) =>
  b === undefined ? Infinity : Math.max(a.top - b.bottom, b.top - a.bottom);

const areApart = (a: Place, b: Place) => a.to + 2 < b.from || b.to + 2 < a.from || distance(a, b) > 4;

function coverOf(spots: readonly Spot[]): Cover {
  const cover = Array.from<Band | undefined>({ length: COLUMNS + 1 });
  const line = thinnedLine(spots.toSorted((a, b) => a.x - b.x));
  for (const [place, to] of line.entries()) {
    if (to.y === null) continue;
    const from = line[place - 1]?.y == null ? to : line[place - 1]!;
    const yAt = (column: number) => {
      const share = Math.min(1, Math.max(0, (column / COLUMNS - from.x) / (to.x - from.x) || 0));
      return (1 - from.y! - share * (to.y! - from.y!)) * plotHeight;
    };
    for (let column = Math.round(from.x * COLUMNS); column <= Math.round(to.x * COLUMNS); column++) {
      const ys = [yAt(column - 0.5), yAt(column + 0.5), ...Object.values(cover[column] ?? {})];
      cover[column] = { top: Math.min(...ys), bottom: Math.max(...ys) };
    }
  }
  return cover;
}

/** The free places for a name of `length` columns, best first: far from other lines, and then far to the right. */
function placesBeside(own: Cover, others: readonly Cover[], length: number): Place[] {
  const found: (Place & { readonly score: number })[] = [];
  for (const [column, band] of own.entries()) {
    if (band === undefined) continue;
    // Where two lines run together, a name could mean either.
    const separation = Math.min(30, ...others.map((other) => distance(band, other[column])));
    if (separation < 3) continue;
    for (const [anchor, share] of Object.entries(anchors)) {
      const from = Math.floor(column - share * length);
      const to = from + length;
      if (from < 1 || to > COLUMNS) continue;
      const covered = own.slice(from, to + 1).filter((each) => each !== undefined);
      const crossed = others.flatMap((other) => other.slice(from, to + 1));
      const above = Math.min(...covered.map(({ top }) => top)) - NAME.near - NAME.height;
      const below = Math.max(...covered.map(({ bottom }) => bottom)) + NAME.near;
      for (const top of [above, below]) {
        const place = { anchor, column, from, to, top, bottom: top + NAME.height };
        const gap = distance(place, band);
        const room = Math.min(30, ...crossed.map((other) => distance(place, other)));
        if (top < -8 || place.bottom > plotHeight - 2 || gap > 2 * NAME.near) continue;
        if (room >= Math.max(NAME.clear, gap + 2))
          found.push({ ...place, score: room + separation - gap + column / 20 });
      }
    }
  }
  return found.sort((a, b) => b.score - a.score);
}
