/** Writes texts into Markdown so that they stay texts. */

/** A text as one line without markup. */
export const escaped = (text: string): string =>
  text
    .replace(/\s+/g, " ")
    .trim()
    .replace(/[\\`*_[\]<>|$~&{}#]|^[-+=]/g, "\\$&")
    .replace(/^(\d+)([.)])(?= |$)/, "$1\\$2");

/** A code block whose fence is longer than any row of backticks in it. */
export function fenced(info: string, code: string): string {
  const longest = (code.match(/`+/g) ?? []).reduce((most, row) => Math.max(most, row.length), 2);
  const fence = "`".repeat(longest + 1);
  return `${fence}${info}\n${code}\n${fence}`;
}

export type Table = { readonly columns: readonly string[]; readonly rows: readonly (readonly string[])[] };

export function tableOf({ columns, rows }: Table): string {
  const width = rows.reduce((most, row) => Math.max(most, row.length), Math.max(columns.length, 1));
  const line = (cells: readonly string[]) => `| ${cells.map(escaped).join(" | ")} |`;
  const head = Array.from({ length: width }, (_, place) => columns[place] ?? "");
  return [line(head), `|${" --- |".repeat(width)}`, ...rows.map(line)].join("\n");
}
