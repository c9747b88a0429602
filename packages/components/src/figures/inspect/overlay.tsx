import { nodeClass, travelersAt, wholeOf, type Layout } from "@lightcone/diagrams/executions";
import type { Instant } from "@lightcone/diagrams/scene";
import { memo, type ReactNode } from "react";
import { positionOfMoment } from "./moment.ts";

/** The time cursor: a line behind the drawing, and over it dots for messages in transit and a ring around the latest event. */
export const Overlay = memo(function Overlay({
  layout,
  cursor,
  hasRing,
}: {
  readonly layout: Layout;
  readonly cursor: Instant;
  readonly hasRing: boolean;
}) {
  const { orientation, width, axis } = layout.frame;
  const isHorizontal = orientation === "horizontal";
  const along = positionOfMoment(layout, cursor);
  return (
    <>
      <Around layout={layout} along={along} className="lc-cursor-line">
        {isHorizontal ? (
          <line className="lc-now" x1={along} x2={along} y1={22} y2={axis} />
        ) : (
          <line className="lc-now" x1={axis} x2={width - 4} y1={along} y2={along} />
        )}
      </Around>
      <Around layout={layout} along={along} className="lc-cursor">
        {travelersAt(layout, along).map(({ envelope, from: sender, at }) => (
          <circle key={envelope} className={`lc-traveler ${nodeClass(sender)}`} cx={at.x} cy={at.y} r={4} />
        ))}
        {hasRing && layout.shows.event(cursor.event) && <Ring layout={layout} event={cursor.event} />}
      </Around>
    </>
  );
});

type AroundProps = {
  readonly layout: Layout;
  readonly along: number;
  readonly className: string;
  readonly children: ReactNode;
};

/** A layer over the drawing. It covers only the surroundings of a place, because a long element is slow to paint. */
export function Around({ layout, along, className, children }: AroundProps) {
  const { orientation, width, height } = layout.frame;
  const from = Math.max(0, along - 40);
  const length = Math.min(80, wholeOf(layout).to - from);
  const box =
    orientation === "horizontal"
      ? { left: from, top: 0, width: length, height }
      : { left: 0, top: from, width, height: length };
  return (
    <svg
      className={`lc-diagram ${className}`}
      aria-hidden="true"
      viewBox={`${box.left} ${box.top} ${box.width} ${box.height}`}
      style={{
        left: `${(box.left / width) * 100}%`,
        top: `${(box.top / height) * 100}%`,
        width: `${(box.width / width) * 100}%`,
        height: `${(box.height / height) * 100}%`,
      }}
    >
      {children}
    </svg>
  );
}

function Ring({ layout: { frame, spots }, event }: { readonly layout: Layout; readonly event: number }) {
  const along = spots.along[event]!;
  const across = spots.across[event]!;
  const [x, y] = frame.orientation === "horizontal" ? [along, across] : [across, along];
  return <circle className="lc-just" cx={x} cy={y} r={9} />;
}
