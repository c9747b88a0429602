import {
  layOut,
  type Hidden,
  type Layout,
  type Orientation,
  type Execution,
  wholeOf,
} from "@lightcone/diagrams/executions";

/** `width` is that of the layout in pixels. The style sheet scales the drawing to its place. */
export type Format = { readonly orientation: Orientation; readonly width: number };

export const formats = {
  page: { orientation: "horizontal", width: 720 },
  pane: { orientation: "horizontal", width: 560 },
  phone: { orientation: "vertical", width: 330 },
} as const;

/** The format whose labels are legible in a place of this width (CSS pixels). */
export const formatFor = (width: number): Format =>
  width < 500 ? formats.phone : width < 700 ? formats.pane : formats.page;

/** A drawing whose time axis is longer than this scrolls in its own box (pixels of the drawing). */
export const longest = { horizontal: 760, vertical: 420 } as const;

/** Whether the drawing is too long for its place. */
export const isLongDrawing = (layout: Layout, { orientation, width }: Format): boolean =>
  wholeOf(layout).to > (orientation === "horizontal" ? width + 40 : longest.vertical);

/** The part of a long drawing in its first paint: only what is visible. The surrounding part follows. */
export const seenAtFirst = { horizontal: 760, vertical: 800 } as const;

/** The largest number of events and messages to draw one by one: more would be unreadable and slow. */
export const most = 2_000;

/** The height of a drawing on a slide, which also has the caption and the bar. */
const slideHeight = 230;

export type View = {
  readonly zoom: number;
  readonly hidden: Hidden;
  readonly isOnSlide?: boolean;
  readonly format?: Format;
};

export const plainView: View = { zoom: 1, hidden: { nodes: new Set(), types: new Set() } };

export const layoutFor = (
  execution: Execution,
  format: Format,
  { zoom, hidden, isOnSlide }: View = plainView,
): Layout =>
  layOut(execution, {
    ...format,
    zoom,
    hidden,
    ...(isOnSlide && { slideHeight }),
  });

/** If time runs down, a typical message needs this many pixels of it, so that a label fits between two arrows. */
const roomForLabel = 36;

/** The zoom with which a run opens. With two lanes, arrows are long enough anyway, and a long run needs its overview. */
export function firstZoom({ execution, frame, timetable: { typicalDelay } }: Layout): number {
  const isShort = execution.nodes.length > 2 && execution.events.length <= 30;
  if (frame.orientation === "horizontal" || !isShort || !typicalDelay) return 1;
  const wanted = roomForLabel / (typicalDelay * frame.scale.perMicro);
  return wanted < 1.5 ? 1 : Math.min(wanted, 3);
}
