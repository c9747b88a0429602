import type { Chart } from "@lightcone/diagrams";
import type { ChartDrawing } from "@lightcone/diagrams/parts";
import { lineNames } from "@lightcone/diagrams/figures";
import { nodeOf } from "../nodes.tsx";

type PlotProps = {
  readonly drawing: ChartDrawing;
  readonly xTitle: string;
  readonly yTitle: string;
  /** With the chart, lines are named where they are drawn, if there is room. */
  readonly chart?: Chart;
};

/** The least width of a plot with its margins, and the size of its type, as `shown.css` sets them. */
const layouts = [
  { name: "wide", width: 640, fontSize: 15 },
  { name: "narrow", width: 300, fontSize: 13 },
];

/** A drawn chart. Its titles and its legend are text, so they wrap on a phone. */
export function Plot({ drawing, xTitle, yTitle, chart }: PlotProps) {
  const { svg, margins, legend, notes } = drawing;
  const { top, right, bottom, left } = margins;
  const named = layouts.flatMap(({ name, width, fontSize }) => {
    const texts = chart && legend.length > 0 && lineNames(chart, width - left - right, fontSize);
    return texts ? [{ name, texts }] : [];
  });
  const names = named.flatMap(({ name, texts }) =>
    texts.map((text) => ({ ...text, attributes: { ...text.attributes, "data-layout": name } })),
  );
  return (
    <div className="lc-chart-view lc-inset">
      <div className="lc-chart-head">
        <p>{yTitle}</p>
        {legend.length > 0 && named.length < layouts.length && (
          <ul className="lc-chart-legend" aria-label="Legend" data-not-in={named[0]?.name}>
            {legend.map(({ name, sample }, place) => (
              <li key={place}>
                {nodeOf(sample)}
                {name}
              </li>
            ))}
          </ul>
        )}
      </div>
      <div style={{ padding: `${top}px ${right}px ${bottom}px ${left}px` }}>
        {nodeOf({ ...svg, children: [...svg.children, ...names] })}
      </div>
      {[xTitle, ...notes].map((text) => (
        <p key={text}>{text}</p>
      ))}
    </div>
  );
}
