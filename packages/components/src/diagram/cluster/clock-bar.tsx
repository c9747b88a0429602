import { duration, type Execution } from "@lightcone/diagrams/executions";
import { type KeyboardEvent, type ReactNode, useRef } from "react";
import { IconButton } from "../viewer/icon-button.tsx";
import { places } from "../viewer/moment.ts";
import { momentText } from "../viewer/time-bar.tsx";
import type { Clock } from "./use-clock.ts";

export type ClockBarProps = {
  readonly clock: Clock;
  readonly execution: Execution;
  /** Null unless the run has stopped at its end and could go on. */
  readonly onKeepRunning: (() => void) | null;
  readonly children: ReactNode;
};

const speeds = [0.1, 0.25, 0.5, 1, 2, 4, 10];
const ways: Readonly<Record<string, 1 | -1>> = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 };

/** Step, play, rewind and speed. Unlike the slider of a diagram, this one is linear in time. */
export function ClockBar({ clock, execution, onKeepRunning, children }: ClockBarProps) {
  const { now, start, end, isPlaying, isAtEnd } = clock;
  const buttons = useRef<HTMLSpanElement>(null);
  const onKeyDown = (event: KeyboardEvent) => {
    const way = ways[event.key];
    if (way === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    clock.step(way);
  };
  const toggle = () => {
    clock.put(isAtEnd && !isPlaying ? { micros: start } : now);
    clock.setPlaying(!isPlaying);
  };
  const keepRunning = () => {
    buttons.current!.querySelectorAll("button")[1]!.focus(); // Pause, because this button disappears
    onKeepRunning?.();
  };
  return (
    <div className="lc-time-bar">
      <span className="lc-buttons" ref={buttons}>
        <IconButton label="Step back" icon="back" onClick={() => clock.step(-1)} />
        <IconButton
          label={isPlaying ? "Pause" : "Play"}
          icon={isPlaying ? "pause" : "play"}
          onClick={toggle}
        />
        <IconButton label="Step forward" icon="step" isDisabled={isAtEnd} onClick={() => clock.step(1)} />
      </span>
      <span className="lc-slider">
        <input
          type="range"
          min={0}
          max={places}
          value={Math.round(((now.micros - start) / (end - start || 1)) * places)}
          aria-label="Time"
          aria-valuetext={clock.isMoving ? "playing" : momentText(execution, now)}
          onKeyDown={onKeyDown}
          onChange={({ target }) =>
            clock.stopAt({ micros: start + (Number(target.value) / places) * (end - start) })
          }
        />
      </span>
      <span className="lc-moment">{duration(Math.round(now.micros))}</span>
      {onKeepRunning && (
        <button type="button" className="lc-button lc-keep-running" onClick={keepRunning}>
          Keep running
        </button>
      )}
      <select
        aria-label="Speed"
        value={clock.speed}
        onChange={({ target }) => clock.setSpeed(Number(target.value))}
      >
        {speeds.map((speed) => (
          <option key={speed} value={speed}>
            {speed}×
          </option>
        ))}
      </select>
      {children}
    </div>
  );
}
