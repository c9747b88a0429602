import {
  anchored,
  aroundWindow,
  wholeOf,
  zoomRange,
  type Execution,
  type Hidden,
  type Layout,
  type Stretch,
} from "@lightcone/diagrams/executions";
import { useEffect, useLayoutEffect, useRef, useState, type RefObject } from "react";
import { useIsPresenting } from "../../ui/presenting.ts";
import { bystandersOf } from "./bystanders.ts";
import { firstZoom, type Format, layoutFor, longest, plainView, seenAtFirst, type View } from "./measures.ts";

/** The visible part of an execution: zoom, hidden nodes and messages, and the drawn part. */
export type Viewport = {
  readonly view: View;
  readonly layout: Layout;
  readonly drawn: Stretch;
  /** Whether the run may change again soon, because the reader moves an input. */
  readonly isPassing: boolean;
  readonly scroller: RefObject<HTMLDivElement | null>;
  /** Zooms around the middle of the visible part, or around an event. */
  readonly zoomBy: (factor: number, event?: number) => void;
  /** Zooms around a place of the visible part (screen pixels from its start). */
  readonly zoomAt: (factor: number, place: number) => void;
  /** Zooms out until the whole run is visible. */
  readonly fit: () => void;
  readonly hide: (hidden: Hidden) => void;
  /** Scrolls to a position on the time axis, unless it is already visible. */
  readonly reveal: (along: number) => void;
  readonly canZoom: { readonly in: boolean; readonly out: boolean };
};

/** `seen` is the visible part when it was last measured. */
type State = {
  readonly view: View;
  readonly layout: Layout;
  readonly drawn: Stretch;
  readonly seen: Stretch;
  readonly isPassing: boolean;
};

/**
 * After this time without a change (milliseconds), no slider is moving: events react to the pointer, and the
 * surroundings of the visible part are drawn.
 */
const restMs = 500;

/** `hiddenAtFirst` can choose what a new run leaves out. By default, it leaves out the bystanders. */
export function useViewport(
  execution: Execution,
  format: Format,
  hiddenAtFirst?: () => Hidden | null,
): Viewport {
  const { orientation } = format;
  const scroller = useRef<HTMLDivElement>(null);
  const isOnSlide = useIsPresenting();
  const [state, setState] = useState(() => firstState(execution, format, isOnSlide, hiddenAtFirst?.()));
  const isStale =
    state.layout.execution !== execution ||
    state.view.format !== format ||
    state.view.isOnSlide !== isOnSlide;
  const current = isStale ? followingState(state, execution, format, isOnSlide, hiddenAtFirst?.()) : state;
  if (isStale) setState(current);
  const { view, layout, drawn, isPassing } = current;

  const look = () =>
    setState((last) => {
      const seen = seenIn(scroller.current!, last.layout);
      const next = drawnAround(last.layout, seen);
      return !last.isPassing && next.from === last.drawn.from && next.to === last.drawn.to
        ? last
        : { ...last, drawn: next, seen, isPassing: false };
    });
  /** The position to scroll to once the changed layout is on the page. */
  const pending = useRef<number | null>(null);
  useLayoutEffect(() => {
    if (pending.current !== null) scrollTo(scroller.current!, layout, pending.current);
    pending.current = null;
    // Another execution may be shorter, which changes the visible part. Its surroundings can wait until after the
    // paint.
    setState((last) => {
      const seen = seenIn(scroller.current!, last.layout);
      return isWithin(seen, last.drawn, wholeOf(last.layout))
        ? last
        : { ...last, drawn: within(seen, last.layout), seen };
    });
  }, [layout]);

  useEffect(() => {
    const element = scroller.current!;
    let frame = 0;
    const soon = () => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(look);
    };
    element.addEventListener("scroll", soon, { passive: true });
    const observer = new ResizeObserver(soon);
    observer.observe(element);
    return () => {
      element.removeEventListener("scroll", soon);
      observer.disconnect();
      cancelAnimationFrame(frame);
    };
  }, [orientation]);
  useEffect(() => {
    const rest = setTimeout(look, restMs);
    return () => clearTimeout(rest);
  }, [layout]);

  /** Changes the view. The content at `anchor` (pixels of the drawing) stays where it is on the screen. */
  const change = (next: View, anchor: number) => {
    const seen = seenIn(scroller.current!, layout);
    const changed = layoutFor(execution, format, next);
    const from = Math.max(0, anchored(layout, changed, seen.from, anchor));
    pending.current = from;
    const moved = { from, to: from + (seen.to - seen.from) };
    setState({
      view: next,
      layout: changed,
      drawn: drawnAround(changed, moved),
      seen: moved,
      isPassing: false,
    });
  };
  const length = () => {
    const { from, to } = seenIn(scroller.current!, layout);
    return to - from;
  };
  const range = () => zoomRange(layout, view.zoom, length() - layout.frame.start - 28);
  const zoomTo = (zoom: number, anchor: number) => {
    const { least, most } = range();
    const next = Math.min(Math.max(zoom, least), most);
    if (next !== view.zoom) change({ ...view, zoom: next }, anchor);
  };
  return {
    view,
    layout,
    drawn,
    isPassing,
    scroller,
    zoomBy: (factor, event) => {
      const { from, to } = seenIn(scroller.current!, layout);
      const anchor = event === undefined ? (to - from) / 2 : layout.spots.along[event]! - from;
      zoomTo(view.zoom * factor, anchor);
    },
    zoomAt: (factor, place) => zoomTo(view.zoom * factor, place / scaleOf(scroller.current!, layout)),
    fit: () => zoomTo(0, 0),
    hide: (hidden) => change({ ...view, hidden }, layout.frame.start),
    reveal: (along) => {
      const { from, to } = seenIn(scroller.current!, layout);
      const names = orientation === "horizontal" ? layout.frame.start : 28;
      const margin = (to - from) * 0.06;
      if (along >= from + names + margin && along <= to - margin) return;
      scrollTo(scroller.current!, layout, along - names - (to - from - names) * 0.3);
    },
    canZoom: { in: view.zoom < zoomRange(layout, view.zoom, 1).most, out: wholeOf(layout).to > 400 },
  };
}

function firstState(execution: Execution, format: Format, isOnSlide: boolean, hidden?: Hidden | null): State {
  const withoutBystanders = { ...plainView.hidden, nodes: new Set(bystandersOf(execution)) };
  const unzoomed = { ...plainView, hidden: hidden ?? withoutBystanders, isOnSlide, format };
  const { orientation } = format;
  const plain = layoutFor(execution, format, unzoomed);
  const view = { ...unzoomed, zoom: firstZoom(plain) };
  const layout = view.zoom === 1 ? plain : layoutFor(execution, format, view);
  const whole = wholeOf(layout);
  const seen = { from: 0, to: Math.min(whole.to, seenAtFirst[orientation]) };
  const drawn = whole.to > longest[orientation] ? seen : whole;
  return { view, layout, drawn, seen, isPassing: false };
}

/** Whether the existing part of a stretch is within another one. */
const isWithin = (seen: Stretch, drawn: Stretch, whole: Stretch): boolean =>
  seen.from >= drawn.from && Math.min(seen.to, whole.to) <= drawn.to;

/**
 * Another run of the same nodes keeps the view of the run before. Any other run, or a new format, starts with
 * the default view.
 */
function followingState(
  { view, layout, seen }: State,
  execution: Execution,
  format: Format,
  isOnSlide: boolean,
  hidden?: Hidden | null,
): State {
  const { execution: before } = layout;
  const isAlike =
    view.isOnSlide === isOnSlide &&
    view.format === format &&
    before.protocol === execution.protocol &&
    before.nodes.join("\n") === execution.nodes.join("\n") &&
    bystandersOf(before).join() === bystandersOf(execution).join();
  if (!isAlike || hidden) return firstState(execution, format, isOnSlide, hidden);
  // The story of a failure consists of the events of one run.
  const kept = view.hidden.allButEvents ? { ...view, hidden: plainView.hidden } : view;
  const next = layoutFor(execution, format, kept);
  return { view: kept, layout: next, drawn: within(seen, next), seen, isPassing: true };
}

/**
 * The existing part of a stretch, in whole pixels; all of a short run. A run may end before the visible part, which
 * then moves.
 */
function within({ from, to }: Stretch, layout: Layout): Stretch {
  const whole = wholeOf(layout);
  if (whole.to <= longest[layout.frame.orientation]) return whole;
  return { from: Math.min(Math.floor(from), whole.to), to: Math.min(Math.ceil(to), whole.to) };
}

function drawnAround(layout: Layout, seen: Stretch): Stretch {
  const whole = wholeOf(layout);
  return whole.to <= longest[layout.frame.orientation] ? whole : aroundWindow(seen, whole);
}

/** Screen pixels per pixel of the drawing. */
const scaleOf = (scroller: HTMLElement, { frame }: Layout): number =>
  (scroller.firstElementChild as HTMLElement).offsetWidth / frame.width || 1;

/** The currently visible part of the drawing. */
function seenIn(scroller: HTMLElement, layout: Layout): Stretch {
  const scale = scaleOf(scroller, layout);
  const [at, length] =
    layout.frame.orientation === "horizontal"
      ? [scroller.scrollLeft, scroller.clientWidth]
      : [scroller.scrollTop, scroller.clientHeight];
  // A drawing on another slide has no size, but it may be printed.
  if (length === 0) return { from: 0, to: seenAtFirst[layout.frame.orientation] };
  return { from: at / scale, to: (at + length) / scale };
}

function scrollTo(scroller: HTMLElement, layout: Layout, along: number): void {
  const at = along * scaleOf(scroller, layout);
  if (layout.frame.orientation === "horizontal") scroller.scrollLeft = at;
  else scroller.scrollTop = at;
}
