/** The file for the platform. An importer takes every cell for a wanted value, so the file has only the rows and columns that it needs. */
import { escapeFormulas } from "../csv.ts";
import type { Platform } from "../submissions/platforms.ts";
import { isUploaded, needsCommentColumn, type Decision } from "./decide.ts";
import type { Gradebook } from "./gradebook.ts";

/** A spreadsheet may have saved the download with a delimiter that its platform does not read. */
const refusedDelimiters: Partial<Record<Platform, string>> = { Canvas: "\t", Blackboard: ";" };

/** The file keeps the form of the download, as far as the platform reads it. Null if no row changes. */
export function formatUpload(
  { platform, source }: Gradebook,
  decisions: readonly Decision[],
  downloadedAt: Date,
): Uint8Array | null {
  const { sheet, layout, headerAt, markAt, decimalSign } = source;
  const changes = decisions.filter(isUploaded);
  if (changes.length === 0) return null;
  const delimiter = sheet.delimiter === refusedDelimiters[platform] ? "," : sheet.delimiter;
  const quotesAll = platform === "Blackboard" && delimiter === ",";
  const commentsAt = needsCommentColumn(changes) ? layout.commentsAt : undefined;
  const columns = [...layout.copiedColumns, markAt, layout.gradingTimeAt, commentsAt]
    .filter((column) => column !== undefined)
    .sort((a, b) => a - b);

  function cellText({ row, mark, outcome, comment }: Decision, column: number): string {
    // Moodle keeps its mark if the cell is empty.
    if (column === markAt)
      return outcome === "new" ? formatMark(mark!, platform).replace(".", decimalSign) : "";
    if (column === layout.gradingTimeAt) return formatGradingTime(downloadedAt);
    const text = sheet.exactText(row.row, column);
    return column === commentsAt ? (comment?.html ?? text) : escapeName(text, platform);
  }

  function formatLine(row: number, textAt: (column: number) => string): string {
    const cells = columns.map((column) => {
      // Canvas looks for the delimiter in the first lines, without regard to quoted line breaks.
      const text = textAt(column).replace(/[\r\n]+/g, " ");
      const needsQuotes =
        quotesAll || sheet.isQuoted(row, column) || text.includes(delimiter) || /[";]/.test(text);
      return needsQuotes ? `"${text.replaceAll('"', '""')}"` : text;
    });
    return cells.join(delimiter) + sheet.lineEnd;
  }

  const header = formatLine(headerAt, (column) => sheet.exactText(headerAt, column));
  const lines = changes.map((change) => formatLine(change.row.row, (column) => cellText(change, column)));
  const table = header + lines.join("");
  return platform === "Canvas" ? Buffer.from(table) : sheet.encode(table); // Canvas reads only UTF-8
}

/** Students may choose their names, which no importer needs. An id must stay as it is, and cannot call a function. */
function escapeName(text: string, platform: Platform): string {
  if (/^[\p{L}\p{N}_.@+-]*$/u.test(text)) return text;
  const name = escapeFormulas(text);
  // In PHP, a backslash at the end would escape the closing quote.
  if (platform === "Moodle") return name.replaceAll("\\", "/");
  // In Canvas, a row with these words sets the assignment's points.
  return name.replace(/Points\s+Possible/g, "points possible");
}

/**
 * Moodle takes 0 for equal to an empty mark, and versions after 5.1 skip every 0. It stores five decimals, so a millionth arrives as
 * exactly 0.
 */
const formatMark = (mark: number, platform: Platform) =>
  mark === 0 && platform === "Moodle" ? "0.000001" : String(mark);

/**
 * Moodle skips a row if its own record is over a minute newer than this cell. The worksheet's times cannot serve, because Moodle writes
 * them in the teacher's zone and reads them in the server's. Nor can its dash, which loses the mark once anybody opens the submission.
 */
const formatGradingTime = (downloadedAt: Date) =>
  new Date(downloadedAt.getTime() - 60_000).toISOString().replace(/\.\d+/, "");
