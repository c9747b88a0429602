"use client";
import { StillPictures, StillTable } from "#still";
import type { Execution, Orientation } from "@lightcone/diagrams/executions";
import {
  memo,
  startTransition,
  useId,
  useLayoutEffect,
  useRef,
  useState,
  type ReactNode,
  type RefObject,
} from "react";
import { useWasServed } from "../hydration.ts";
import { useIsPresenting } from "../presenting.ts";
import { words } from "../words.ts";
import { drawing, useLive } from "./drawing-code.ts";
import { withFormulas } from "../page/formulas.tsx";

export type SpaceTimeProps = {
  /** An execution, packed or not. */
  readonly execution: Execution | object;
  readonly caption?: ReactNode;
};

/** An execution as a space-time diagram. `Viewer` describes how it reacts to the reader. */
export const SpaceTime = memo(function SpaceTime({ execution, caption }: SpaceTimeProps) {
  const figure = useRef<HTMLElement>(null);
  const captionId = useId();
  const [isTableOpen, setTableOpen] = useState(false);

  const [first] = useState(execution);
  const wasServed = useWasServed() && execution === first;
  const orientation = useOrientation(figure, wasServed);
  const live = useLive(drawing, wasServed);
  const isLive = live !== null && live !== "failed" && orientation !== null;
  // The live picture replaces the served one, at any time, and the focus moves to the same event. State is part of
  // the render that makes this change; a ref would miss the reader's last step.
  const [focused, setFocused] = useState<number | null>(null);
  // WebKit does not tell the live picture that a resting pointer is over it.
  const [hovered, setHovered] = useState<number | null>(null);
  // An event that the reader clicked before the code loaded: the time cursor will be there.
  const [clicked, setClicked] = useState<number | null>(null);
  const eventAt = (target: EventTarget): number | null => {
    const event = (target as Element).closest<SVGElement>("[data-event]")?.dataset["event"];
    return event === undefined ? null : Number(event);
  };
  return (
    <figure
      ref={figure}
      className="lc-space-time"
      translate="no"
      aria-labelledby={caption === undefined ? undefined : captionId}
      onFocus={({ target }) => !isLive && setFocused(eventAt(target))}
      onBlur={() => !isLive && setFocused(null)}
      onPointerMove={({ target, pointerType }) =>
        !isLive && pointerType !== "touch" && setHovered(eventAt(target))
      }
      onPointerLeave={() => !isLive && setHovered(null)}
      onClick={({ target }) => !isLive && setClicked(eventAt(target))}
    >
      {caption !== undefined && (
        <figcaption id={captionId}>
          {typeof caption === "string" ? withFormulas(caption) : caption}
        </figcaption>
      )}
      {isLive ? (
        <live.LivePictures data={execution} {...{ orientation, focused, hovered, clicked }} />
      ) : (
        <StillPictures data={execution} />
      )}
      {live === "failed" && !wasServed && <p>{words.drawingNotLoaded}</p>}
      <details className="lc-as-table" onToggle={(event) => setTableOpen(event.currentTarget.open)}>
        <summary>Show as table</summary>
        {isLive && isTableOpen ? (
          <live.LiveTable data={execution} />
        ) : (
          wasServed && <StillTable data={execution} />
        )}
      </details>
    </figure>
  );
});

/** Below this width (CSS pixels), time runs down. The style sheet uses the same width for the served page. */
const narrow = 600;

/**
 * The orientation that fits the available width, known before the browser paints a new picture. The served picture
 * already fits, and measuring it at once would force a layout just as the page hydrates. Its orientation is null
 * while the browser skips its layout; a live picture with a guessed one would have the wrong height.
 */
function useOrientation(place: RefObject<HTMLElement | null>, wasServed: boolean): Orientation | null {
  const [orientation, setOrientation] = useState<Orientation | null>(null);
  useLayoutEffect(() => {
    const element = place.current!;
    const fit = () => {
      const { clientWidth } = element;
      if (clientWidth > 0) setOrientation(clientWidth < narrow ? "vertical" : "horizontal");
    };
    if (!wasServed) fit();
    const observer = new ResizeObserver(() => startTransition(fit));
    observer.observe(element);
    return () => observer.disconnect();
  }, [place, wasServed]);
  const isOnSlide = useIsPresenting(); // pictures on later slides must be ready for the next key and for paper
  return orientation ?? (wasServed && !isOnSlide ? null : "horizontal");
}
