import { isEnglish } from "@lightcone/base";
import type { Evidence, Finding, ShownHistory } from "@lightcone/contract";
import { executionIn } from "@lightcone/contract/execution-in";
import type { Execution } from "@lightcone/simulation";
import { indexIn } from "../debug/open.ts";
import { failureHeadline } from "../failure/headline.ts";
import { placeOfFailure } from "../failure/place.ts";
import { historyDiagram } from "../history/history-diagram.ts";
import { historyHeaderSvg, standaloneHistorySvg } from "../history/history-svg.ts";
import { foldedTable, html } from "../markup/markup.ts";
import { renderHtml } from "../markup/render-html.ts";
import { canDrawHistory } from "../shown/history.ts";
import { lanesOf } from "../space-time/lanes.ts";
import { type Layout, layOut } from "../space-time/layout.ts";
import { element, type SvgElement } from "../svg/element.ts";
import { renderSvg } from "../svg/render-svg.ts";
import { standaloneSvg } from "../svg/standalone-svg.ts";
import { nodeClass } from "../svg/style-sheet.ts";
import { textElement } from "../svg/text.ts";
import { table } from "../words/table.ts";
import { failureStyleSheet, failureView } from "./failure-view.ts";
import { momentsOf } from "./moments.ts";
import { type PageLanguage, standalonePage } from "./report-page.ts";
import { type Picture, pictureStyleSheet, scrollingPicture } from "./scrolling-picture.ts";

type Part = {
  readonly text: string;
  readonly shows: Evidence | null;
  readonly failure?: Finding | undefined;
  /** Follows the text as it is, so the caller must have escaped it. */
  readonly html?: string | undefined;
  /** It is English, whatever the language of the page. */
  readonly isReport?: boolean | undefined;
};
type Section = { readonly title: string; readonly parts: readonly Part[] };
type PageOptions = {
  readonly hasSteps?: boolean;
  readonly styleSheet?: string;
  readonly language?: PageLanguage;
};

/**
 * The results of checks with their evidence, as one HTML file without scripts. A failure with a run is a scene: a still one,
 * or with `hasSteps` one that the reader steps through.
 */
export function standaloneChecksPage(
  title: string,
  summary: string,
  sections: readonly Section[],
  { hasSteps = false, styleSheet = "", language }: PageOptions = {},
): string {
  const parts = sections.flatMap((section, number) => [
    renderHtml(html("h2", {}, section.title)),
    ...section.parts.map((part, place) => {
      const content = partOf(part, `moment-${number}-${place}`, hasSteps) + (part.html ?? "");
      return part.isReport && !isEnglish(language?.lang)
        ? `<div lang="en" dir="ltr">${content}</div>`
        : content;
    }),
  ]);
  return standalonePage(
    title,
    [paragraph(summary), ...parts].join("\n"),
    "Lightcone",
    pictureStyleSheet + failureStyleSheet + styleSheet,
    language,
  );
}

function partOf({ text, shows, failure }: Part, id: string, hasSteps: boolean): string {
  const plain = (text === "" ? "" : paragraph(text)) + (shows === null ? "" : evidenceOf(shows, id));
  if (shows === null || failure?.account?.event === undefined) return plain;
  const { advice, clues, event, execution: own, checked } = failure.account;
  const run = own ?? (shows.type === "execution" ? shows.data : null);
  const execution = run && executionIn(run);
  const failing = execution && indexIn(execution, event);
  if (execution === null || failing === null) return plain;
  const { isChosen, culprit, historyVerdict } = placeOfFailure({ ...failure, shows });
  const scene = failureView({
    headline: `✗ ${failureHeadline(failure.account, shows).text}`,
    advice: [...(advice === undefined ? [] : [advice]), `The failing check: “${failure.check}”`],
    execution,
    failing,
    isChosen,
    culprit,
    historyVerdict,
    steps: hasSteps ? `${id}-step` : null,
  });
  const history = checked ? evidenceOf({ type: "history", data: checked, story: null }, `${id}-history`) : "";
  return [
    renderHtml(scene),
    clues === undefined ? "" : paragraph(clues),
    `<details class="lc-file"><summary>Details, prints and the whole run</summary>${plain}${history}</details>`,
  ].join("\n");
}

const paragraph = (text: string) => renderHtml(html("p", { style: "white-space: pre-wrap" }, text));

const pageWidth = 1120;
const pixelsPerEvent = 12;

function evidenceOf({ type, data, story, event }: Evidence, id: string): string {
  if (type === "history" && canDrawHistory(data)) return scrollingPicture(historyPicture(data), id);
  const execution = type === "execution" ? executionIn(data) : null;
  if (execution === null) return paragraph(story ?? "");
  const { columns, rows } = table(execution, { count: execution.events.length });
  const events = foldedTable(
    "The events as a table",
    columns,
    rows.map(({ cells }) => cells),
  );
  return scrollingPicture(runPicture(execution, event), id) + renderHtml(events);
}

function historyPicture({ history, verdict }: ShownHistory): Picture {
  const drawing = historyDiagram(history, verdict);
  const first = { text: "the failure", x: drawing.refutation?.from.x ?? drawing.width };
  return {
    svg: standaloneHistorySvg(history, verdict),
    width: drawing.width,
    names: drawing.lanes.length === 0 ? "" : renderSvg(historyHeaderSvg(drawing)),
    moments: [first],
    first,
  };
}

function runPicture(execution: Execution, failedAt: number | undefined): Picture {
  const width = Math.max(pageWidth, execution.events.length * pixelsPerEvent);
  const options = { orientation: "horizontal", width } as const;
  const layout = layOut(execution, options);
  return {
    svg: standaloneSvg(execution, options),
    width: layout.frame.width,
    names: renderSvg(namesSvg(layout)),
    ...momentsOf(layout, failedAt),
  };
}

function namesSvg(layout: Layout): SvgElement {
  const size = { width: layout.frame.start - 6, height: layout.frame.height };
  const names = lanesOf(layout, { from: 0, to: 0 }).map(({ node, name, nameAt }) =>
    textElement(name, nameAt, { class: `lc-name ${nodeClass(node)}` }),
  );
  return element("svg", { class: "lc-diagram lc-horizontal", ...size, "aria-hidden": "true" }, [
    element("rect", { class: "lc-paper", ...size }),
    ...names,
  ]);
}
