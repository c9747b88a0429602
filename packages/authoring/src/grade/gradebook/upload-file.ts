/** The file for the platform. An importer takes every cell for a wanted value, so the file has only the rows and columns that it needs. */
import { escapeFormulas } from "../csv.ts";
import type { Platform } from "../submissions/platforms.ts";
import { isUploaded, needsCommentColumn, type Decision } from "./decide.ts";
import type { Enrolled, Gradebook } from "./gradebook.ts";

/** A spreadsheet may have saved the download with a delimiter that its platform does not read. */
const refusedDelimiters: Partial<Record<Platform, string>> = { Canvas: "\t", Blackboard: ";" };

/** The file keeps the form of the download, as far as the platform reads it. Null if no row changes. */
export function formatUpload(
  { platform, source }: Gradebook,
  decisions: readonly Decision[],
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
    if (column === markAt) return outcome === "new" ? formatMark(mark!, row).replace(".", decimalSign) : "";
    // Moodle skips a row if its own record is newer than this time, which it cannot read in a translated form.
    if (column === layout.gradingTimeAt) return row.gradedAt || "-";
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
 * If a tutor has saved a comment without a mark, Moodle takes that empty mark for equal to 0, and skips the change. It stores
 * five decimals, so a millionth arrives as exactly 0.
 */
const formatMark = (mark: number, { cell, gradedAt }: Enrolled) =>
  mark === 0 && cell === "" && gradedAt ? "0.000001" : String(mark);
