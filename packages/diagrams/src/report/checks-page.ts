import { readExecution } from "@lightcone/simulation";
import { standaloneHistorySvg } from "../history/history-svg.ts";
import { foldedTable, html } from "../markup/markup.ts";
import { renderHtml } from "../markup/render-html.ts";
import { readShownHistory } from "../shown/history.ts";
import { standaloneSvg } from "../svg/standalone-svg.ts";
import { table } from "../words/table.ts";
import { standalonePage } from "./report-page.ts";

type Evidence = { readonly type: string; readonly data: unknown; readonly story: string | null };
type Section = {
  readonly title: string;
  readonly parts: readonly { readonly text: string; readonly shows: Evidence | null }[];
};

/** The results of checks with their evidence, as one HTML file without scripts. */
export function standaloneChecksPage(title: string, summary: string, sections: readonly Section[]): string {
  const parts = sections.flatMap((section) => [
    renderHtml(html("h2", {}, section.title)),
    ...section.parts.map(({ text, shows }) => paragraph(text) + (shows === null ? "" : evidenceOf(shows))),
  ]);
  return standalonePage(title, [paragraph(summary), ...parts].join("\n"), "Lightcone");
}

const paragraph = (text: string) => renderHtml(html("p", { style: "white-space: pre-wrap" }, text));

/** A picture that is wider than the page begins at its end, where the failure is. */
const scrolling = (svg: string, width: number) =>
  `<div role="group" aria-label="Evidence" tabindex="0" dir="rtl" style="overflow-x: auto"><div dir="ltr" style="width: ${width}px">${svg}</div></div>`;

const pageWidth = 1120;
const pixelsPerEvent = 12;

function evidenceOf({ type, data, story }: Evidence): string {
  const shown = type === "history" ? readShownHistory(data) : null;
  if (shown) return scrolling(standaloneHistorySvg(shown.history, shown.verdict), pageWidth);
  const execution = type === "execution" ? readExecution(data) : null;
  if (execution === null) return paragraph(story ?? "");
  const count = execution.events.length;
  const width = Math.max(pageWidth, count * pixelsPerEvent);
  const { columns, rows } = table(execution, { count });
  const events = foldedTable(
    "The events as a table",
    columns,
    rows.map(({ cells }) => cells),
  );
  return (
    scrolling(standaloneSvg(execution, { orientation: "horizontal", width }), width) + renderHtml(events)
  );
}
