/** The times at the left edge of a sequence diagram. */
import { durationIn } from "@lightcone/base";
import type { SvgElement } from "../../svg/element.ts";
import { roughDuration } from "../../words/duration.ts";
import { write } from "../floor/marks.ts";
import type { Staging } from "../staging.ts";
import type { Diagram, PlacedRow } from "./layout.ts";

/** The least distance between two times. */
const APART = 30;

const isGap = (placed: PlacedRow | undefined) => placed?.row.kind === "wait" || placed?.row.kind === "fold";

/** The rows that have their time beside them. The last time, and those after a gap, go first. */
export function timedRows({ rows, columns }: Diagram): PlacedRow[] {
  if (columns.left === 0) return [];
  const events = rows.filter((placed) => !isGap(placed) && placed.row.event !== null);
  const firsts = events.filter(({ row }, place) => row.micros !== events[place - 1]?.row.micros);
  const afterGaps = firsts.filter((placed) => isGap(rows[rows.indexOf(placed) - 1]));
  const chosen: PlacedRow[] = [];
  for (const placed of [...firsts.slice(-1), ...afterGaps, ...firsts]) {
    const isNear = ({ row, y }: PlacedRow) =>
      Math.abs(y - placed.y) < APART || roughDuration(row.micros) === roughDuration(placed.row.micros);
    if (!chosen.some(isNear)) chosen.push(placed);
  }
  return chosen;
}

export const drawTime = ({ t }: Staging, { columns }: Diagram, { row, y }: PlacedRow): SvgElement =>
  write(
    durationIn(t.mark().lang, roughDuration(row.micros)),
    { x: columns.left - 4, y },
    "small",
    "lc-sc-right lc-sc-quiet",
  );
