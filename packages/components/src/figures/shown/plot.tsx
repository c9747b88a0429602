import type { ChartDrawing } from "@lightcone/diagrams";
import { nodeOf } from "../nodes.tsx";

/** A drawn chart below its legend, and the title of its y axis. */
export function Plot({ drawing, title }: { readonly drawing: ChartDrawing; readonly title?: string }) {
  const { svg, margins, legend } = drawing;
  const { top, right, bottom, left } = margins;
  return (
    <>
      {legend.length > 0 && (
        <ul className="lc-chart-legend" aria-label="Legend">
          {legend.map(({ name, sample }, place) => (
            <li key={place}>
              {nodeOf(sample)}
              {name}
            </li>
          ))}
        </ul>
      )}
      {title !== undefined && <p className="lc-chart-title">{title}</p>}
      <div style={{ padding: `${top}px ${right}px ${bottom}px ${left}px` }}>{nodeOf(svg)}</div>
    </>
  );
}
