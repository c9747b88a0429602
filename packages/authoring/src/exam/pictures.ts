/** The pictures of drills as HTML that needs no scripts. */
import { escapeHtml } from "@lightcone/base";
import {
  readChart,
  standaloneChartSvg,
  standaloneHistorySvg,
  standaloneSvg,
  standaloneTransactionsSvg,
} from "@lightcone/diagrams";
import {
  figureTable,
  readExecution,
  readShownHistory,
  readShownTransactions,
  renderSvg,
} from "@lightcone/diagrams/parts";
import { isSketch, sketchSvg, type DrillPicture } from "@lightcone/diagrams/drill";

const width = 640;
/** Text fits beside a sketch up to this width. */
const narrowWidth = 340;

/** `blanks` has the texts of a sketch's boxes. Null if the picture has no form for paper. */
export function pictureHtml(
  { type, data }: DrillPicture,
  blanks: Readonly<Record<string, string>> = {},
): string | null {
  if (isSketch(data))
    return `<figure class="${data.wide.width <= narrowWidth ? "narrow" : "wide"}" role="img" aria-label="${escapeHtml(data.description)}">${renderSvg(sketchSvg(data.wide, { blanks }))}</figure>`;
  const html = printers[type]?.(data);
  return html ? `<figure>${html}</figure>` : null;
}

const printers: Readonly<Record<string, (data: unknown) => string | null>> = {
  execution: runHtml,
  runs: (data) =>
    (data as readonly { readonly name: string; readonly execution: unknown }[])
      .map(({ name, execution }) => `<p>${escapeHtml(name)}</p>${runHtml(execution) ?? ""}`)
      .join(""),
  table: tableHtml,
  figure: (data) => tableHtml(figureTable(data)),
  history(data) {
    const shown = readShownHistory(data);
    return shown && standaloneHistorySvg(shown.history, shown.verdict, { width });
  },
  transactions(data) {
    const shown = readShownTransactions(data);
    return shown && standaloneTransactionsSvg(shown.verdict);
  },
  chart(data) {
    const chart = readChart(data);
    return "mistake" in chart ? null : standaloneChartSvg(chart);
  },
};

function runHtml(data: unknown): string | null {
  const execution = readExecution(data);
  return execution && standaloneSvg(execution, { orientation: "horizontal", width });
}

type Line = readonly (string | number | { readonly text: string })[];

function tableHtml(data: unknown): string {
  const { columns, rows } = data as { readonly columns: Line; readonly rows: readonly Line[] };
  const rowOf = (line: Line, tag: string) =>
    `<tr>${line.map((cell) => `<${tag}>${escapeHtml(String(typeof cell === "object" ? cell.text : cell))}</${tag}>`).join("")}</tr>`;
  return `<table>${rowOf(columns, "th")}${rows.map((row) => rowOf(row, "td")).join("")}</table>`;
}
