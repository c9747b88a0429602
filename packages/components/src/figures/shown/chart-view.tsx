import { axisTitle, type Chart, chartRows, drawChart, standaloneChartSvg } from "@lightcone/diagrams";
import { useMemo } from "react";
import { PagedTable } from "../paged-table.tsx";
import { Plot } from "./plot.tsx";
import { SaveData } from "./save-data.tsx";

export type ChartViewProps = {
  readonly chart: Chart;
  /** The chart as the cell wrote it. A saved copy can be passed to `show` again. */
  readonly data: unknown;
  readonly isLive: boolean;
};

/** Lines, points or bars from a cell's own data. The titles and the legend are text, so they wrap on a phone. */
export function ChartView({ chart, data, isLive }: ChartViewProps) {
  const drawing = useMemo(() => drawChart(chart), [chart]);
  const { columns, count, rowAt } = useMemo(() => chartRows(chart), [chart]);
  return (
    <div className="lc-chart-view">
      <Plot drawing={drawing} title={axisTitle(chart.y)} />
      <p className="lc-chart-title lc-chart-title-x">{axisTitle(chart.x)}</p>
      {drawing.notes.map((note) => (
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
