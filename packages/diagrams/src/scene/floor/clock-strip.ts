/** The intervals of all nodes on one time axis. */
import { once } from "@lightcone/base";
import type { IntervalView, StateView } from "@lightcone/simulation";
import { kindOf } from "../../state/figures.ts";
import { marksOf, momentsOf } from "../../state/intervals.ts";
import { classes, short } from "../../state/rows.ts";
import type { SvgElement } from "../../svg/element.ts";
import { duration } from "../../words/duration.ts";
import { brief } from "../../words/visible.ts";
import { differs } from "../part-words.ts";
import type { Staging } from "../staging.ts";
import {
  type Box,
  circle,
  clamp,
  fitted,
  group,
  line,
  middleOf,
  rectangle,
  textsIn,
  widthOf,
  write,
} from "./marks.ts";
import { axisMarks } from "./parts/axis-marks.ts";
import type { StripOf } from "./rows.ts";
import type { Wording } from "../../words/wording.ts";

type Interval = IntervalView & { readonly name: string; readonly from: number; readonly to: number };
type Axis = { readonly least: number; readonly extent: number };

/** The height of a bar and of a line of text. From the height `ROOMY` on, an interval is drawn larger. */
const BAR = 16;
const LINE = 15;
const ROOMY = 80;
/** A row is at least this much wider than its strip, so the heading may begin that far to the left. */
const HEAD = 120;

const intervalsIn = (view: StateView): Interval[] =>
  Object.entries(view).flatMap(([name, part]) => {
    if (part === undefined || kindOf(part) !== "interval") return [];
    const { interval } = part as IntervalView;
    return [{ ...(part as IntervalView), name, from: interval[0] ?? 0, to: interval[1] ?? 0 }];
  });

function axisFor(intervals: readonly Interval[]): Axis {
  const times = intervals.flatMap((one) => [one.from, one.to, ...momentsOf(one)]);
  const least = times.length === 0 ? 0 : Math.min(...times);
  return { least, extent: Math.max(least, ...times) - least || 1 };
}

/** The intervals of the whole run, so that they move along a fixed axis; none if they would be too short to see there. */
const wholeRun = once(({ samples }: Staging): Interval[] => {
  const all = samples.flatMap(intervalsIn);
  const longest = Math.max(0, ...all.map(({ from, to }) => to - from));
  return longest >= axisFor(all).extent / 16 ? all : [];
});

export const clockStrip: StripOf = (staging, members) => {
  const present = members.flatMap(({ view }) => intervalsIn(view));
  const all = [...wholeRun(staging), ...present];
  const axis = axisFor(all);
  const names = [...new Set(all.map(({ name }) => brief(name, 60)))];
  return {
    note: "",
    scale: (box) =>
      names.length === 1
        ? [
            write(
              fitted(names[0]!, box.width + HEAD, "small"),
              { ...middleOf(box), x: box.x + box.width },
              "small",
              "lc-sc-right lc-sc-quiet lc-sc-clear",
            ),
          ]
        : [],
    row({ view, before }, box) {
      const own = intervalsIn(view).slice(0, Math.max(1, Math.floor(box.height / (BAR + LINE))));
      const height = box.height / own.length;
      return own.map((interval, place) =>
        drawInterval(
          interval,
          axis,
          { ...box, y: box.y + place * height, height },
          names.length > 1 ? `${brief(interval.name, 40)}: ` : "",
          differs(view, before, interval.name),
          staging.t,
        ),
      );
    },
  };
};

/** A bar with its times below it, and the marked moment with its time above it, as far as there is room. */
function drawInterval(
  interval: Interval,
  { least, extent }: Axis,
  box: Box,
  prefix: string,
  isChanged: boolean,
  t: Wording,
): SvgElement {
  const { from, to, at } = interval;
  const marks = marksOf(interval);
  const xOf = (ms: number) => box.x + 6 + ((ms - least) / extent) * (box.width - 12);
  const hasLineBelow = box.height >= BAR + LINE;
  const hasLineAbove = box.height >= BAR + 2 * LINE + 4;
  const y = middleOf(box).y - (hasLineBelow && !hasLineAbove ? LINE / 2 - 1 : 0);
  const isRoomy = box.height >= ROOMY && interval.marks === undefined;
  const height = isRoomy ? 2 * BAR : Math.min(hasLineBelow && box.height < 40 ? 10 : BAR, box.height - 4);
  const bar = { x: xOf(from), y: y - height / 2, width: Math.max(2, xOf(to) - xOf(from)), height };
  const words = (text: string, x: number, side: number, look: string) => {
    const size = isRoomy && widthOf(text, "plain") <= box.width ? "plain" : "small";
    // A long text may use most of the padding at the end of the row.
    const shown = fitted(text, box.width + 10, size);
    const half = widthOf(shown, size) / 2;
    const middle = {
      x: clamp(x, box.x + half, box.x + box.width - half),
      y: y + side * (height / 2 + (isRoomy ? 12 : 9)),
    };
    return write(shown, middle, size, look);
  };
  const drawing = group("", [
    line({ x: box.x, y }, { x: box.x + box.width, y }, "lc-sc-axis"),
    rectangle(bar, classes("lc-sc-interval", isChanged && "lc-sc-new"), 4),
    hasLineBelow &&
      words(prefix + short(interval.text ?? spanWords(from, to, t)), middleOf(bar).x, 1, "lc-sc-quiet"),
    at !== undefined && circle({ x: xOf(at), y }, isRoomy ? 8 : 5.5, "lc-sc-instant"),
    at !== undefined && hasLineAbove && words(duration(at * 1_000), xOf(at), -1, "lc-sc-bold"),
  ]);
  return marks.length === 0
    ? drawing
    : group("", [drawing, ...axisMarks(marks, (ms) => ({ x: xOf(ms), y }), box, textsIn(drawing))]);
}

/** "20 to 28 ms", with the unit only once if both ends have the same. */
function spanWords(fromMs: number, toMs: number, t: Wording): string {
  const from = duration(fromMs * 1_000);
  const to = duration(toMs * 1_000);
  const [number, unit] = from.split(" ");
  return t("range", { from: to.endsWith(` ${unit}`) ? number! : from, to });
}
