import type { Layout } from "@lightcone/diagrams/executions";
import { Around } from "./overlay.tsx";

/** An event that the picture points out. */
type Landmark = { readonly event: number; readonly label: string };

/** Half the side of the frame around the event, and the space that the label needs (pixels). */
const half = 13;
const room = 120;

/** A frame around the event, and a line from it to the label at the edge of the picture. */
export function LandmarkMark({ layout, event, label }: Landmark & { readonly layout: Layout }) {
  const { frame, spots, shows } = layout;
  if (!shows.event(event)) return null;
  const along = spots.along[event]!;
  const across = spots.across[event]!;
  const isHorizontal = frame.orientation === "horizontal";
  const [x, y] = isHorizontal ? [along, across] : [across, along];
  // The label is at the top, or at the farther side of a vertical picture, because other labels are beside the event.
  const side = (isHorizontal ? x + room > frame.width : 2 * x > frame.width + frame.axis) ? -1 : 1;
  const edge = side === 1 ? frame.width - 4 : frame.axis + 4;
  const line = isHorizontal ? `M${x} 6 V${y - half}` : `M${x + half * side} ${y} H${edge}`;
  const [textX, textY] = isHorizontal ? [x + 5 * side, 15] : [edge, y - 7];
  const anchor = (side === 1) === isHorizontal ? "start" : "end";
  return (
    <Around layout={layout} along={along} className="lc-landmark-layer">
      <g className="lc-landmark">
        <path d={`M${x - half} ${y - half} h${2 * half} v${2 * half} h${-2 * half} z`} />
        <path d={line} />
        <text className={`lc-label lc-anchor-${anchor}`} x={textX} y={textY}>
          {label}
        </text>
      </g>
    </Around>
  );
}
