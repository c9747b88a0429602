import type { Execution } from "@lightcone/simulation";
import { endOf } from "@lightcone/simulation/parts";
import { duration } from "../words/duration.ts";
import { across, noteAt, numberAt } from "./axis.ts";
import type { Stabilization, Stretch } from "./drawing.ts";
import { type Frame, place, tenth } from "./frame.ts";
import { position } from "./scale.ts";
import { textWidth } from "./type-size.ts";
import { type Layout, layoutWording } from "./layout.ts";

/**
 * The line at the global stabilization time and the shaded area before it. The whole picture is shaded if stabilization
 * comes later.
 */
export function stabilizationOf(layout: Layout, stretch: Stretch): Stabilization | null {
  const { execution, frame } = layout;
  const t = layoutWording(layout);
  const { gst } = execution;
  if (gst === null || (execution.skipped !== undefined && gst < (execution.events[0]?.at ?? 0))) return null;
  const isLate = gst > endOf(execution);
  const text = isLate ? t("lateGst", { time: duration(gst) }) : `GST ${duration(gst)}`;
  const along = isLate ? frame.end : position(frame.scale, gst);
  const [near, far] = across(frame);
  const from = place(frame, along, near);
  const to = place(frame, along, far);
  const first = Math.max(frame.start, stretch.from);
  const corner = place(frame, first, near);
  const opposite = place(frame, Math.min(along, stretch.to), far);
  return {
    line: isLate ? null : { from, to },
    shade:
      along > first
        ? { at: corner, width: tenth(opposite.x - corner.x), height: tenth(opposite.y - corner.y) }
        : null,
    ...(frame.orientation === "horizontal"
      ? captionAbove(frame, along, text)
      : captionBeside(execution, frame, along, text, isLate)),
    title: `Global stabilization time, ${duration(gst)}: before it messages may take any time, after it delays are bounded.`,
  };
}

type Caption = Pick<Stabilization, "text" | "textAt" | "anchor">;

/** The caption if time runs to the right: above the line, in its own row. */
function captionAbove(frame: Frame, along: number, text: string): Caption {
  return along + textWidth(text, "label") / 2 > frame.width - 4
    ? { text, textAt: place(frame, frame.width - 4, 16), anchor: "end" }
    : { text, textAt: place(frame, along, 16), anchor: "middle" };
}

/**
 * The caption if time runs down: among the numbers of the axis, which show the time, or below them if stabilization
 * comes after the end.
 */
function captionBeside(
  execution: Execution,
  frame: Frame,
  along: number,
  text: string,
  isLate: boolean,
): Caption {
  return isLate
    ? { text, textAt: noteAt(execution, frame, 0), anchor: "end" }
    : { text: "GST", textAt: numberAt(frame, along), anchor: "end" };
}
