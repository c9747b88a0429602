/** Shares the lines of a card among its fields, and chooses the drawing of each. */
import { once } from "@lightcone/base";
import type { VersionsView, ViewPart } from "@lightcone/simulation";
import { kindOf } from "../../../state/figures.ts";
import { type Gauge, isGauge } from "../../../state/gauges.ts";
import { partIn } from "../../../state/rows.ts";
import type { SvgElement } from "../../../svg/element.ts";
import { brief } from "../../../words/visible.ts";
import type { Present } from "../../moment.ts";
import { differs, partWords } from "../../part-words.ts";
import type { Staging } from "../../staging.ts";
import { type Box, clamp, middleOf, textsIn, wrapped } from "../marks.ts";
import { fact } from "../node-head.ts";
import { fieldName } from "../../../words/phrases.ts";
import { drawChecked } from "./checked.ts";
import { drawClock } from "./clock.ts";
import { drawLevel } from "./level.ts";
import { drawPointer } from "./pointer.ts";
import { band, LINE, lineIn, named, remark, type Setting, type Slot, textLine, valueIn } from "./slot.ts";
import { stripOf } from "./strip.ts";
import { drawTable } from "./table.ts";
import { drawVotes } from "./votes.ts";

const MOST_ROWS = 4;

const isStrip = (part: ViewPart = null) => ["entries", "queue"].includes(kindOf(part));
const isTable = (part: ViewPart | undefined): part is VersionsView => kindOf(part ?? null) === "versions";

/** Whether a card has more than a text for this part. */
export const isDrawn = (part: ViewPart | undefined): boolean =>
  isGauge(part) || isStrip(part) || isTable(part);

function linesOf(part: ViewPart | undefined): number {
  if (isTable(part)) return 1 + clamp(part.versions.length, 1, MOST_ROWS);
  return isGauge(part) && !("pointsTo" in part) ? 2 : 1;
}

/** The lines that a field would like, how many of them its name takes, and whether no text is then shortened. */
type Room = { readonly lines: number; readonly heading: number; readonly isWhole: boolean };

const knownRooms = once((_: Staging) => new Map<string, Room>());

/** The room of a field at a width. It is the same throughout a run, so that nothing jumps. */
export function roomFor(staging: Staging, field: string, width: number): Room {
  const known = knownRooms(staging);
  const key = `${width} ${field}`;
  if (!known.has(key)) known.set(key, leastRoom(staging, field, width));
  return known.get(key)!;
}

/** The number of a field's longest values that are drawn on trial. */
const TRIALS = 6;

function leastRoom(staging: Staging, field: string, width: number): Room {
  const parts = staging.samples.map((view) => partIn(view, field)).filter((part) => part !== undefined);
  const longest = [...new Map(parts.map((part) => [partWords(part, staging.t), part]))]
    .sort(([a], [b]) => b.length - a.length)
    .slice(0, TRIALS);
  const own = Math.max(1, ...parts.map(linesOf));
  const label = brief(fieldName(field, staging.t), 40);
  const heading = wrapped(label, width, "small").length;
  const box = { x: 0, y: 0, width, height: LINE };
  const tried = (lines: number, above: number): Room => {
    const slot = { staging, micros: 0, field, label, box, lines, isChanged: false };
    const texts = longest.flatMap(([, part]) => drawField(part, part, slot, above)).flatMap(textsIn);
    return { lines, heading: above, isWhole: texts.every(({ text }) => !/.…/.test(text)) };
  };
  const beside = tried(own, 0);
  if (beside.isWhole) return beside;
  return (
    [0, 1, 2].map((more) => tried(heading + own + more, heading)).find(({ isWhole }) => isWhole) ?? beside
  );
}

/** Each field gets one line, and the first fields get those that are left. */
export function drawFields(
  { view, before }: Present,
  fields: readonly string[],
  box: Box,
  setting: Setting,
): SvgElement[] {
  let used = 0;
  return fields.flatMap((field, place) => {
    const later = fields.length - place - 1;
    const room = roomFor(setting.staging, field, box.width);
    const lines = Math.min(room.lines, box.height / LINE - used - later);
    const first = { ...box, y: box.y + used * LINE, height: LINE };
    used += lines;
    const slot = {
      ...setting,
      field,
      label: brief(fieldName(field, setting.staging.t), 40),
      box: first,
      lines,
      isChanged: differs(view, before, field),
    };
    return drawField(partIn(view, field)!, partIn(before, field), slot, Math.min(room.heading, lines - 1));
  });
}

/** A part beside its name, or below a heading of some lines. */
function drawField(part: ViewPart, before: ViewPart | undefined, slot: Slot, heading: number): SvgElement[] {
  if (heading === 0) return drawPart(part, before, slot);
  const { label, box, lines, isChanged } = slot;
  const below = { ...slot, label: "", box: lineIn(slot, heading), lines: lines - heading };
  // The lines of one field move closer, so that a value clearly belongs to the name above it.
  const closer = (place: number) => ({ ...box, y: below.box.y - 2 + place * (LINE - 5) });
  const name = wrapped(label, box.width, "small", heading).map((text, place) =>
    remark(text, closer(place - heading)),
  );
  if (isDrawn(part)) return [...name, ...drawPart(part, before, below)];
  const value = wrapped(partWords(part, slot.staging.t), box.width, "small", below.lines).flatMap(
    (text, place, { length }) =>
      length === 1
        ? valueIn(text, closer(0), isChanged)
        : fact(text, { x: box.x, y: middleOf(closer(place)).y }, "small", "lc-sc-bold", isChanged),
  );
  return [...name, ...value];
}

function drawPart(part: ViewPart, before: ViewPart | undefined, slot: Slot): SvgElement[] {
  if (isGauge(part)) return drawGauge(part, slot);
  if (isTable(part) && slot.lines > 1)
    return drawTable(part, isTable(before) ? before : { versions: [] }, slot);
  if (!isStrip(part)) return textLine(slot, [partWords(part, slot.staging.t)]);
  const { name, rest } = named(slot, slot.box.width * 0.65);
  return [name, ...stripOf(part, before, band(rest, 18), slot.staging.t)];
}

function drawGauge(part: Gauge, slot: Slot): SvgElement[] {
  if ("level" in part) return drawLevel(part, slot);
  if ("votes" in part) return drawVotes(part, slot);
  if ("aheadMs" in part) return drawClock(part, slot);
  return "pointsTo" in part ? drawPointer(part, slot) : drawChecked(part, slot);
}
