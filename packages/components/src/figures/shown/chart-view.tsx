import { type Chart, standaloneChartSvg } from "@lightcone/diagrams";
import { axisTitle, chartRows, drawChart } from "@lightcone/diagrams/parts";
import { PagedTable } from "../paged-table.tsx";
import type { Parts } from "./parts.ts";
import { Plot } from "./plot.tsx";
import { SaveData } from "./save-data.tsx";

/** Lines, points or bars. `data` is the chart as the cell wrote it, so a saved copy can be passed to `show` again. */
export function chartParts(chart: Chart, data: unknown, isLive: boolean): Parts {
  const { columns, count, rowAt } = chartRows(chart);
  return {
    picture: (
      <Plot
        drawing={drawChart(chart)}
        chart={chart}
        xTitle={axisTitle(chart.x)}
        yTitle={axisTitle(chart.y)}
      />
    ),
    details: (
      <>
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
        {isLive && (
          <SaveData
            name="chart"
            data={data}
            pictures={[{ label: "Picture (SVG)", svg: () => standaloneChartSvg(chart) }]}
          />
        )}
      </>
    ),
  };
}
