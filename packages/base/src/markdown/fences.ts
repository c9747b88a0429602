/**
 * Finds the fenced blocks of code in Markdown, in linear time and without a parser. It knows nothing of HTML, expressions and
 * formulas, so code that has a syntax tree should use that. A test in `mdx` compares it with the parser.
 */
import {
  continueContainers,
  type Dialect,
  indentation,
  isBlank,
  isIndentedCode,
  type Nesting,
  readLine,
} from "./containers.ts";

export type FencedBlock = {
  /** The offset of its first line, including the markers of lists and quotations. */
  readonly start: number;
  /** The offset after its last line, before the line break. */
  readonly end: number;
  /** The index of its first line, from 0. */
  readonly firstLine: number;
  readonly lastLine: number;
  /** The first line consists of `prefix`, `marker` and `info`, such as "> ", "~~~" and "ts". */
  readonly prefix: string;
  readonly marker: string;
  readonly info: string;
  /** The lines between the fences, as they are written. */
  readonly code: readonly string[];
  /** False if the text or the block's container ends first. */
  readonly isClosed: boolean;
};

type Options = {
  /**
   * The default is MDX. For the sake of notes from other tools, `markdown` is more lenient than CommonMark: it also finds
   * blocks inside indented text, as in the boxes of MkDocs, and a closing fence may have three more spaces than the opening one.
   */
  readonly dialect?: Dialect;
  /** Matches the parts of the prose in which no block can begin, such as comments. */
  readonly skip?: RegExp;
};

export function findFencedBlocks(text: string, { dialect = "mdx", skip }: Options = {}): FencedBlock[] {
  const lines = text.split(/\r\n?|\n/);
  const starts = [0, ...Array.from(text.matchAll(/\r\n?|\n/g), (match) => match.index + match[0].length)];
  const skipped = skip && new RegExp(`${skip.source}|$`, "gm");
  const blocks: FencedBlock[] = [];
  let nesting: Nesting = { containers: [], last: "other" };
  let skippedUntil = 0;
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at]!;
    const start = starts[at]!;
    if (start < skippedUntil) continue;
    const { rest, containers, after } = readLine(line, nesting, dialect);
    const marker = openingMarker(rest);
    if (marker === null) {
      nesting = after;
      if (skipped) skippedUntil = endOfSkipped(text, start, skipped);
      continue;
    }
    nesting = { containers, last: "other" };
    const { lastLine, isClosed } = findEnd(lines, { at, fence: rest, marker, nesting }, dialect);
    const column = line.indexOf(marker);
    blocks.push({
      start,
      end: starts[lastLine]! + lines[lastLine]!.length,
      firstLine: at,
      lastLine,
      prefix: line.slice(0, column),
      marker,
      info: line.slice(column + marker.length),
      code: lines.slice(at + 1, isClosed ? lastLine : lastLine + 1),
      isClosed,
    });
    at = lastLine;
  }
  return blocks;
}

type Changes = {
  readonly block?: (source: string, block: FencedBlock) => string;
  readonly prose?: (source: string) => string;
};

/** Changes the fenced blocks of a text, the prose between them, or both. */
export function mapMarkdown(
  text: string,
  { block = (source) => source, prose = (source) => source, ...options }: Changes & Options,
): string {
  let result = "";
  let from = 0;
  for (const found of findFencedBlocks(text, options)) {
    result += prose(text.slice(from, found.start)) + block(text.slice(found.start, found.end), found);
    from = found.end;
  }
  return result + prose(text.slice(from));
}

/** The backticks or tildes with which a line opens a block; null if it opens none. The line has no markers of containers. */
export const openingMarker = (line: string): string | null =>
  /^[ \t]*(```+(?=[^`]*$)|~~~+)/.exec(line)?.[1] ?? null;

/** Whether a line without the markers of containers closes the block that began with `marker`. */
export const closesFence = (line: string, marker: string): boolean =>
  /^[ \t]*(`+|~+)[ \t]*$/.exec(line)?.[1]?.startsWith(marker) ?? false;

/** `fence` is the line without the markers of its containers. */
type Opening = {
  readonly at: number;
  readonly fence: string;
  readonly marker: string;
  readonly nesting: Nesting;
};

function findEnd(lines: readonly string[], { at, fence, marker, nesting }: Opening, dialect: Dialect) {
  const maxIndentation = dialect === "mdx" ? Infinity : indentation(fence) + 3;
  const isIndented = isIndentedCode(fence, dialect);
  for (let next = at + 1; next < lines.length; next++) {
    const { rest, depth } = continueContainers(lines[next]!, nesting, dialect);
    const leavesIndentedText = isIndented && !isBlank(rest) && !isIndentedCode(rest, dialect);
    if (depth < nesting.containers.length || leavesIndentedText)
      return { lastLine: next - 1, isClosed: false };
    if (closesFence(rest, marker) && indentation(rest) <= maxIndentation)
      return { lastLine: next, isClosed: true };
  }
  return { lastLine: lines.length - 1, isClosed: false };
}

/** The first end of a line outside the skipped parts. The pattern matches such a part, or the empty text at the end of a line. */
function endOfSkipped(text: string, from: number, pattern: RegExp): number {
  pattern.lastIndex = from;
  let match = pattern.exec(text);
  while (match?.[0]) match = pattern.exec(text);
  return pattern.lastIndex;
}
