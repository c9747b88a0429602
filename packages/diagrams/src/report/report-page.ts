import { entryOf, type Report, totalsOf, wordsOf } from "@lightcone/histories/examine";
import { historyStyleSheet } from "../history/style-sheet.ts";
import { folded, html } from "../markup/markup.ts";
import { renderHtml } from "../markup/render-html.ts";
import { grouped } from "../shown/numbers.ts";
import { escape } from "../svg/render-svg.ts";
import { styleSheet } from "../svg/style-sheet.ts";
import { brief } from "../words/visible.ts";
import { reportGist, reportView } from "./report-view.ts";
import { reportStyleSheet } from "./style-sheet.ts";

/** After this many characters, the page has no more pictures, and then no more reports. */
const room = { pictures: 5_000_000, reports: 8_000_000 };

/** The page can neither run a script nor load anything, whatever a history contains. */
const policy =
  "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'";

const pageStyleSheet = `
:root { color-scheme: light dark; --paper: #fdfcf9; --ink: #1e1d1b; --ink-soft: #605c54; --rule: #e4e0d7; --accent: #443a9b; --danger: #a3241d; --ok: #1c6b43; --warn: #855700; --code-paper: #f6f4ee; --sans: system-ui, sans-serif; --mono: ui-monospace, monospace; }
@media screen and (prefers-color-scheme: dark) { :root { --paper: #15161a; --ink: #dcd8cf; --ink-soft: #a29d93; --rule: #32343b; --accent: #b1abf2; --danger: #f0897e; --ok: #7fc79a; --warn: #dcb162; --code-paper: #1c1d22; } }
body { max-width: 70rem; margin: 0 auto; padding: 1rem; background: var(--paper); color: var(--ink); font: 0.9375rem/1.45 var(--sans); overflow-wrap: anywhere; }
h1 { font-size: 1.5rem; }
footer { margin-block-start: 2rem; color: var(--ink-soft); font-size: 0.875rem; }
.lc-file > summary { padding-block: 0.4rem; cursor: pointer; }
`;

/** One line about a report, for a list of several. */
export const reportTitle = (report: Report): string =>
  `${wordsOf(report).mark} ${brief(report.file, 200)}: ${brief(reportGist(report), 100)}`;

/** The number of reports with each outcome, in a sentence. */
export const reportTotals = (reports: readonly Report[]): string =>
  totalsOf({ entries: reports.map(entryOf) }).trim();

const urgency = (report: Report): number => ["✗", "!", "?", "✓"].indexOf(wordsOf(report).mark);

/**
 * Reports of `examine` as one HTML file with its own style and the interactive pictures. It has no script and loads
 * nothing. Violations come first, and the file has at most about 8 million characters.
 */
export function standaloneReportPage(reports: readonly Report[]): string {
  const [only] = reports.length === 1 ? reports : [];
  const title = `Check of ${only ? brief(only.file, 200) : `${grouped(reports.length)} histories`}`;
  return standalonePage(
    title,
    only ? renderHtml(reportView(only)) : listOf(reports),
    "Lightcone's history checker",
  );
}

/** An HTML file with the styles of all reports. `content` and `writer` are HTML. */
export function standalonePage(
  heading: string,
  content: string,
  writer: string,
  moreStyle = "",
  language?: PageLanguage,
): string {
  const footer = language
    ? escape(language.footer)
    : `${writer} wrote this page. It has no scripts and loads nothing.`;
  const title = escape(heading);
  return `<!doctype html>
<html lang="${escape(language?.lang ?? "en")}"${language?.dir === "rtl" ? ' dir="rtl"' : ""}>
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="darkreader-lock">
<link rel="icon" href="data:,">
<title>${title}</title>
<style>${pageStyleSheet}${styleSheet}${historyStyleSheet}${reportStyleSheet}${moreStyle}</style>
</head>
<body>
<main>
<h1>${title}</h1>
${content}
</main>
<footer>${footer}</footer>
</body>
</html>
`;
}

export type PageLanguage = { readonly lang: string; readonly dir: "ltr" | "rtl"; readonly footer: string };

function listOf(reports: readonly Report[]): string {
  const sorted = reports.map((report) => ({ report, rank: urgency(report) })).sort((a, b) => a.rank - b.rank);
  const parts = [renderHtml(html("p", {}, reportTotals(reports)))];
  let size = 0;
  for (const [place, { report }] of sorted.entries()) {
    if (size > room.reports) {
      parts.push(
        renderHtml(
          html(
            "p",
            {},
            `The page has no room for the last ${grouped(sorted.length - place)} of these histories.`,
          ),
        ),
      );
      break;
    }
    const draws = size <= room.pictures;
    const part = folded(
      { name: "lc-file", isOpen: place === 0 },
      [reportTitle(report)],
      reportView(report, { draws }),
      !draws &&
        report.kind === "checked" &&
        html("p", {}, "The page has no room for more pictures. Check this file alone to see its picture."),
    );
    parts.push(renderHtml(part));
    size += parts.at(-1)!.length;
  }
  return parts.join("\n");
}
