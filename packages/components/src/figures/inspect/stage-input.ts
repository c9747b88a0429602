import type { KeyboardEvent, MouseEvent } from "react";
import { neighbor, wayOfKey } from "./navigation.ts";
import { elementAt, envelopeAt, eventAt, type usePointing } from "./use-pointing.ts";
import type { Viewport } from "./use-viewport.ts";

/** The handlers for keys and clicks in a picture. */
export function stageInput(
  viewport: Viewport,
  pointing: ReturnType<typeof usePointing>,
  goTo: (event: number, envelope?: number) => void,
) {
  const { layout } = viewport;
  const { execution } = layout;
  const { orientation } = layout.frame;
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === "Escape") return pointing.clear();
    const zoom = zoomKeys[event.key];
    const from = eventAt(event.target);
    const way = wayOfKey(event.key, orientation);
    if (zoom === "all") viewport.fit();
    else if (zoom !== undefined) viewport.zoomBy(zoom, from ?? undefined);
    else if (from !== null && (event.key === "Enter" || event.key === " ")) goTo(from);
    else if (from !== null && way !== null) {
      pointing.forgetPointer();
      const to = neighbor(layout, from, way);
      if (to !== null) pointing.focus(to);
      if (to !== null) viewport.reveal(layout.spots.along[to]!);
    } else return;
    event.preventDefault(); // otherwise the page would scroll too
  };
  const onClick = ({ target }: MouseEvent) => {
    const event = eventAt(target);
    const envelope = envelopeAt(target);
    if (event !== null) {
      elementAt(target, "event")!.focus({ preventScroll: true });
      goTo(event);
    } else if (envelope !== null) {
      const { sentBy, deliveredBy } = execution.envelopes[envelope]!;
      goTo(deliveredBy ?? sentBy, envelope);
    }
  };
  return { onKeyDown, onClick };
}

/** Zoom factors by key; "all" shows the whole run. */
export const zoomKeys: Readonly<Record<string, number | "all">> = {
  "+": 1.6,
  "=": 1.6,
  "-": 1 / 1.6,
  "0": "all",
};
