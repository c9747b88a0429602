import { eventBy, momentAt, position, stepFrom, type Layout } from "@lightcone/diagrams/executions";
import type { Instant } from "@lightcone/diagrams/scene";

/** The moment just after an event. */
export const momentAfter = ({ execution }: Layout, event: number): Instant => ({
  micros: execution.events[event]!.at,
  event,
});

/** The position of a moment on the drawing's time axis. */
export const positionOfMoment = ({ frame }: Layout, { micros }: Instant): number =>
  position(frame.scale, micros);

/** The moment `steps` visible events later or earlier; null if there is none. */
export function stepped(layout: Layout, from: Instant, way: 1 | -1, steps = 1): Instant | null {
  let event: number | null = from.event;
  let found: number | null = null;
  for (let step = 0; step < steps; step++) {
    event = stepFrom(layout, event, way);
    if (event === null) break;
    found = event;
  }
  return found === null ? null : momentAfter(layout, found);
}

/** The number of positions of the slider. */
export const places = 10_000;

/** The slider's position for a moment. The slider covers the whole time axis. */
export function sliderOf(layout: Layout, moment: Instant): number {
  const { start, end } = layout.frame;
  return Math.round(((positionOfMoment(layout, moment) - start) / (end - start)) * places);
}

/** The moment at a position of the slider. */
export function momentAtSlider(layout: Layout, value: number): Instant {
  const { start, end } = layout.frame;
  const along = start + (value / places) * (end - start);
  const event = eventBy(layout, along);
  if (event === null) return momentAfter(layout, layout.timetable.order[0]!);
  return { micros: Math.max(layout.execution.events[event]!.at, momentAt(layout.frame.scale, along)), event };
}
