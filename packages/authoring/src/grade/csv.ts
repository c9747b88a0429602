/** A table as CSV (RFC 4180). No cell can become a formula in a spreadsheet. */
export const csvOf = (rows: readonly (readonly string[])[]): string =>
  rows.map((row) => `${row.map(cell).join(",")}\r\n`).join("");

function cell(text: string): string {
  const line = text.replace(/[\p{Cc}\u2028\u2029]+/gu, " ").trim();
  const safe = escapeFormulas(line);
  return /[",;]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/**
 * Spreadsheets take text that begins like this for a formula, also in the wide letters of East Asia. Where a comma separates
 * decimals, they also begin new cells at semicolons, and not every quote prevents that.
 */
export const escapeFormulas = (text: string): string =>
  text.replace(/(?<=^|;)(?=[\s"]*[=+\-@＝＋－＠])/g, "'");
