import { axisTitle, type Chart, chartRows, drawChart, standaloneChartSvg } from "@lightcone/diagrams";
import { useMemo } from "react";
import { nodeOf } from "../nodes.tsx";
import { PagedTable } from "../paged-table.tsx";
import { SaveData } from "./save-data.tsx";

export type ChartViewProps = {
  readonly chart: Chart;
  /** The chart as the cell wrote it. A saved copy can be passed to `show` again. */
  readonly data: unknown;
  readonly isLive: boolean;
};

/** Lines, points or bars from a cell's own data. The titles and the legend are text, so they wrap on a phone. */
export function ChartView({ chart, data, isLive }: ChartViewProps) {
  const { svg, margins, legend, notes } = useMemo(() => drawChart(chart), [chart]);
  const { columns, count, rowAt } = useMemo(() => chartRows(chart), [chart]);
  const { top, right, bottom, left } = margins;
  return (
    <div className="lc-chart-view">
      {legend.length > 0 && (
        <ul className="lc-chart-legend" aria-label="Legend">
          {legend.map(({ name, sample }) => (
            <li key={name}>
              {nodeOf(sample)}
              {name}
            </li>
          ))}
        </ul>
      )}
      <p className="lc-chart-title">{axisTitle(chart.y)}</p>
      <div style={{ padding: `${top}px ${right}px ${bottom}px ${left}px` }}>{nodeOf(svg)}</div>
      <p className="lc-chart-title lc-chart-title-x">{axisTitle(chart.x)}</p>
      {notes.map((note) => (
        <p key={note} className="lc-checked">
          {note}
        </p>
      ))}
      {isLive && (
        <SaveData
          name="chart"
          data={data}
          pictures={[{ label: "Picture (SVG)", svg: () => standaloneChartSvg(chart) }]}
        />
      )}
      <details className="lc-as-table">
        <summary>Show as table</summary>
        <PagedTable
          label="Points"
          columns={columns}
          count={count}
          rowsFrom={(from, most) =>
            Array.from({ length: Math.min(most, count - from) }, (_, row) => ({
              key: from + row,
              cells: rowAt(from + row),
            }))
          }
          isLive={isLive}
        />
      </details>
    </div>
  );
}
