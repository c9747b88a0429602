import {
  duration,
  overviewOf,
  overviewSvg,
  type Execution,
  type Layout,
} from "@lightcone/diagrams/executions";
import type { Instant } from "@lightcone/diagrams/scene";
import { memo, useMemo, type KeyboardEvent, type ReactNode } from "react";
import { type Format, isLongDrawing } from "./measures.ts";
import { nodeOf } from "../nodes.tsx";
import { IconButton } from "./icon-button.tsx";
import { momentAtSlider, places, sliderOf, stepped } from "./moment.ts";

type TimeBarProps = {
  readonly layout: Layout;
  readonly format: Format;
  readonly now: Instant;
  readonly canZoom: { readonly in: boolean; readonly out: boolean };
  readonly onMove: (to: Instant) => void;
  readonly onZoom: (factor: number) => void;
  readonly children?: ReactNode;
};

/** A slider over the whole run, and the zoom. */
export function TimeBar({ layout, format, now, canZoom, onMove, onZoom, children }: TimeBarProps) {
  const isLong = isLongDrawing(layout, format);
  const onKeyDown = (event: KeyboardEvent) => {
    const move = sliderKeys[event.key];
    if (move === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault(); // by default, the slider would move by a share of the run, not by events
    const next = stepped(layout, now, ...move);
    if (next !== null) onMove(next);
  };
  return (
    <div className="lc-time-bar">
      <span className="lc-slider">
        {isLong && <Strip layout={layout} />}
        <input
          type="range"
          min={0}
          max={places}
          value={sliderOf(layout, now)}
          aria-label="Time"
          aria-valuetext={momentText(layout.execution, now)}
          onKeyDown={onKeyDown}
          onChange={(event) => onMove(momentAtSlider(layout, Number(event.target.value)))}
        />
      </span>
      <span className="lc-moment">{duration(Math.round(now.micros))}</span>
      <span className="lc-buttons">
        <IconButton
          label="Zoom out"
          icon="out"
          isDisabled={!canZoom.out}
          onClick={() => onZoom(1 / zoomStep)}
        />
        <IconButton label="Zoom in" icon="in" isDisabled={!canZoom.in} onClick={() => onZoom(zoomStep)} />
        {children}
      </span>
    </div>
  );
}

const zoomStep = 1.6;

const sliderKeys: Readonly<Record<string, readonly [way: 1 | -1, steps: number]>> = {
  ArrowRight: [1, 1],
  ArrowUp: [1, 1],
  ArrowLeft: [-1, 1],
  ArrowDown: [-1, 1],
  PageUp: [1, 20],
  PageDown: [-1, 20],
};

/** A moment in words, such as "153 ms, event 12 of 40". */
const momentText = ({ skipped = 0, total }: Execution, { micros, event }: Instant): string =>
  `${duration(Math.round(micros))}, event ${skipped + event + 1} of ${total}`;

/** An overview of the whole run over the slider. */
const Strip = memo(function Strip({ layout }: { readonly layout: Layout }) {
  return useMemo(() => nodeOf(overviewSvg(overviewOf(layout, 600))), [layout]);
});
