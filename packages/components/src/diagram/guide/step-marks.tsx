import type { Layout } from "@lightcone/diagrams/executions";
import { Around } from "../viewer/overlay.tsx";
import { stepsOf } from "./steps.ts";

const radius = 7.5;

/** The number of each caption on its event. It moves aside if it would hide a crash or another number. */
export function StepMarks({ layout }: { readonly layout: Layout }) {
  const { execution, frame, spots, shows } = layout;
  const taken: { along: number; across: number }[] = [];
  return stepsOf(execution).map(({ event }, place) => {
    if (!shows.event(event)) return null;
    const across = spots.across[event]!;
    let along = spots.along[event]! + (execution.events[event]!.kind === "crash" ? 2 * radius : 0);
    for (const other of taken)
      if (Math.abs(other.across - across) < 2 * radius) along = Math.max(along, other.along + 2 * radius);
    taken.push({ along, across });
    const [x, y] = frame.orientation === "horizontal" ? [along, across] : [across, along];
    return (
      <Around key={place} layout={layout} along={spots.along[event]!} className="lc-step-mark">
        <circle data-step={event} cx={x} cy={y} r={radius} />
        <text x={x} y={y + 3.7}>
          {place + 1}
        </text>
      </Around>
    );
  });
}
