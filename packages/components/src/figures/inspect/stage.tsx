import {
  type Differences,
  headerSvg,
  noDifferences,
  sketchSvg,
  svg,
  wholeOf,
  type Cone,
  type Drawing,
  type Layout,
} from "@lightcone/diagrams/executions";
import { memo, type CSSProperties, type ReactNode, type Ref } from "react";
import { type Format, isLongDrawing } from "./measures.ts";
import { nodeOf } from "../nodes.tsx";

export type StageProps = {
  readonly layout: Layout;
  readonly format: Format;
  /** The part to draw. */
  readonly drawing: Drawing;
  /** Whether another picture will soon replace this one. */
  readonly isPassing?: boolean;
  /** Everything outside this light cone is dimmed. */
  readonly cone: Cone | null;
  /** The differences from another run. */
  readonly differences?: Differences;
  /** Takes the place of the drawing's own picture. */
  readonly picture?: ReactNode;
  readonly scroller?: Ref<HTMLDivElement>;
  /** Elements over the picture, in its coordinates. */
  readonly children?: ReactNode;
};

/**
 * A drawing that fits its place or scrolls in it, with the names of the nodes always visible. All sizes are shares of
 * the whole drawing, so that it scales with its place.
 */
export function Stage({
  layout,
  format,
  drawing,
  cone,
  differences = noDifferences,
  isPassing = false,
  picture,
  scroller,
  children,
}: StageProps) {
  const { orientation, width, height } = drawing;
  const { from, to } = drawing.window;
  const whole = wholeOf(layout).to;
  const isLong = isLongDrawing(layout, format);
  const place =
    orientation === "horizontal"
      ? { left: `${(from / whole) * 100}%`, width: `${((to - from) / whole) * 100}%` }
      : { top: `${(from / whole) * 100}%`, height: `${((to - from) / whole) * 100}%` };
  return (
    <div
      className={`lc-view-${orientation}${isLong ? " lc-long" : ""}`}
      ref={scroller}
      {...(isLong ? scrolls : { tabIndex: -1 })}
      style={{ "--drawn": width, "--fitting": format.width, "--tall": height } as CSSProperties}
    >
      <div className="lc-canvas">
        {isLong && <Header drawing={drawing} start={layout.frame.start} />}
        <div className="lc-window" style={place}>
          {picture ?? <Picture {...{ drawing, cone, differences, isPassing }} />}
        </div>
        {children}
      </div>
    </div>
  );
}

/** The keyboard can reach a scrolling picture, even if nothing in it can take the focus. */
const scrolls = {
  tabIndex: 0,
  role: "group",
  "aria-label":
    "Execution diagram. Arrow keys move between events and nodes, and Enter selects. Plus and minus zoom, 0 shows the whole run.",
};

type PictureProps = Required<Pick<StageProps, "drawing" | "cone" | "differences" | "isPassing">>;

const Picture = memo(function Picture({ drawing, cone, differences, isPassing }: PictureProps) {
  const isSketch = isPassing && cone === null && differences.size === 0 && drawing.events.length > few;
  return nodeOf(isSketch ? sketchSvg(drawing) : svg(drawing, cone, differences));
});

/** Up to this number of events, the picture is always drawn in full, never as a sketch. */
const few = 100;

/** The names of the nodes, which stay visible to the left of the drawing or above it. */
const Header = memo(function Header({
  drawing,
  start,
}: {
  readonly drawing: Drawing;
  readonly start: number;
}) {
  const depth = drawing.orientation === "horizontal" ? start - 8 : 28;
  const share = depth / (drawing.orientation === "horizontal" ? drawing.width : drawing.height);
  return (
    <div className="lc-names" style={{ "--share": `${share * 100}%` } as CSSProperties}>
      {nodeOf(headerSvg(drawing, depth))}
    </div>
  );
});
