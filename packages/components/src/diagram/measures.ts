import {
  layOut,
  type Hidden,
  type Layout,
  type Orientation,
  type Execution,
} from "@lightcone/diagrams/executions";

/** The width of the layout in pixels. The style sheet scales the drawing to its place. */
export const widths = { horizontal: 720, vertical: 330 } as const;

/** A drawing whose time axis is longer than this scrolls in its own box (pixels of the drawing). */
export const longest = { horizontal: 760, vertical: 1_600 } as const;

/** The part of a long drawing in the served page: the visible part, and some more for readers without scripts. */
export const served = { horizontal: 2_160, vertical: 1_600 } as const;

/** The part of a long drawing in its first paint: only what is visible. The surrounding part follows. */
export const seenAtFirst = { horizontal: 760, vertical: 800 } as const;

/** The largest number of events and messages to draw one by one: more would be unreadable and slow. */
export const most = 2_000;

/** The height of a drawing on a slide. A guided run shares the slide with its caption and the states of its nodes. */
const slideHeights = { plain: 280, guided: 230 } as const;

export type View = { readonly zoom: number; readonly hidden: Hidden; readonly isOnSlide?: boolean };

export const plainView: View = { zoom: 1, hidden: { nodes: new Set(), types: new Set() } };

export const layoutFor = (
  execution: Execution,
  orientation: Orientation,
  { zoom, hidden, isOnSlide }: View = plainView,
): Layout =>
  layOut(execution, {
    orientation,
    width: widths[orientation],
    zoom,
    hidden,
    ...(isOnSlide && { slideHeight: execution.captions ? slideHeights.guided : slideHeights.plain }),
  });
