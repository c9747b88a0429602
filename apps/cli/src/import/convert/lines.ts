/** The parts of Markdown's block structure that the importer needs. A parser would take the indented boxes of MkDocs for code. */
export const isBlank = (line: string) => line.trim() === "";

export const quoteMarker = /^ {0,3}> ?/;
export const rule = /^ {0,3}(?:([-*_])(?:[ \t]*\1){2,}|=+|--)[ \t]*$/;
export const heading = /^ {0,3}(#{1,6})[ \t]+(.*)$/;
/** The first line of a box or a tab of MkDocs. */
export const indentedBox =
  /^ *(!!!|\?\?\?[-+]?|===[!+]{0,2}(?= *"))[ \t]*(?=[\p{L}"])([\p{L}\d_ -]*|.*)(?:["“'](.*)["”'](?: inline| end)*\s*)?$/u;
/** The classes that kramdown gives to the block above or below this line. */
export const classLine = /^ *\{: *(?:#[\w-]+ +)?(?:\.|style=.*display: *none)[^{}]*\}\s*$/;

const foreignStart =
  /^\s*(?::::|\/\/\/|\{%-? *(?:end)?(?:hint|tab|details)|<\/?(?:Tabs|TabItem|Admonition)\b)/;
const usualStart =
  /^ {0,3}(?:>|#{1,6}(?:\s|$)|```[^`]*$|````|~~~|<!--|<\/?(?:div|details|table|p|figure|ul|ol)\b)/;

/** Whether a line ends the paragraph before it. */
export const interrupts = (line: string) =>
  isBlank(line) ||
  [usualStart, foreignStart, rule, indentedBox].some((start) => start.test(line)) ||
  itemAt(line, true) !== null;

/** The marker of a list item or a footnote with the spaces around it, and the indentation of its other lines. */
export function itemAt(line: string, isInParagraph = false): { marker: string; width: number } | null {
  const footnote = /^ {0,3}\[\^[^\]\s]+\]: */.exec(line);
  if (footnote) return { marker: footnote[0], width: 4 };
  const [marker] = /^ {0,3}(?:[-+*]|\d{1,9}[.)])(?: {1,4}(?=[^ ])| |$)/.exec(line) ?? [];
  if (marker === undefined || rule.test(line)) return null;
  if (isInParagraph && !/^ *(?:[-+*]|1[.)]) +\S/.test(line)) return null;
  return { marker, width: marker.length + (marker.endsWith(" ") ? 0 : 1) };
}

export const indentOf = (line: string) => /^ */.exec(line)![0].length;

/** Replaces the tabs among the markers at the start of a line by spaces, up to a column. */
export function expandTabs(line: string, limit = Infinity): string {
  let added = 0;
  return line.replace(/^(?:[ \t>]|(?:[-+*]|\d{1,9}[.)])(?=\s))*/, (markers) =>
    markers.replace(/\t/g, (tab, at: number) => {
      if (at + added >= limit) return tab;
      const width = 4 - ((at + added) % 4);
      added += width - 1;
      return " ".repeat(width);
    }),
  );
}

export function dedent(lines: readonly string[]): string[] {
  const least = lines.reduce((min, line) => (isBlank(line) ? min : Math.min(min, indentOf(line))), Infinity);
  return lines.map((line) => line.slice(least));
}

export const trimLines = (lines: readonly string[]) =>
  lines.slice(
    lines.findIndex((line) => !isBlank(line)),
    lines.findLastIndex((line) => !isBlank(line)) + 1,
  );

/** The index of the first line from `start` that fails a test. */
export function endOf(lines: readonly string[], start: number, test: (line: string) => boolean): number {
  let end = start;
  while (end < lines.length && test(lines[end]!)) end++;
  return end;
}

/** The end of the lines from `start` that have at least this indentation, without empty lines at the end. */
export function endOfIndented(lines: readonly string[], start: number, width: number): number {
  let end = endOf(lines, start, (line) => isBlank(line) || indentOf(line) >= width);
  while (end > start && isBlank(lines[end - 1]!)) end--;
  return end;
}

/** The lines between the one at `at` and its closing marker. Without that marker, they are the rest of the text. */
export function enclosed(lines: readonly string[], at: number, opening: RegExp, closing: RegExp) {
  let depth = 1;
  const end = endOf(lines, at + 1, (line) => (depth += +opening.test(line) - +closing.test(line)) > 0);
  return {
    body: dedent([...lines.slice(at + 1, end), lines[end]?.replace(closing, "") ?? ""]),
    next: end + 1,
  };
}
