/** The first pass: replaces code and formulas by placeholders, and removes private comments. */
import type { Context } from "./context.ts";
import { convertFence } from "./fences.ts";
import {
  classLine,
  expandTabs,
  heading,
  indentedBox,
  indentOf,
  interrupts,
  isBlank,
  itemAt,
  quoteMarker,
  rule,
} from "./lines.ts";
import { protectSpans } from "./spans.ts";

type Container = { readonly kind: "quote" | "item" | "box"; readonly width: number };

/** In the result, each line has the markers and the indentation of all containers around it. */
export function protect(text: string, context: Context): string {
  const { placeholders, page } = context;
  const lines = text.split("\n");
  const output: string[] = [];
  let open: Container[] = [];
  let isInParagraph = false;
  let openTags = 0;
  let offset = 0;
  for (let at = 0, next = 1; at < lines.length; next = at + 1) {
    const line = expandTabs(lines[at]!);
    const entered = enter(line, open);
    let { rest } = entered;
    const left = open.slice(entered.depth);
    // Markdown has no lists with letters, so Pandoc's become lists with bullets.
    const [letter]: readonly string[] =
      (page.tool === "quarto" &&
        (open.length > 0 || !isInParagraph) &&
        /^ {0,3}\(?[a-z][.)] {1,2}(?=\S)/.exec(rest)) ||
      [];
    const isLazy =
      isInParagraph &&
      !letter &&
      !interrupts(rest) &&
      !itemAt(rest) &&
      !classLine.test(rest) &&
      left.every(({ kind }) => kind !== "box");
    if (left.length > 0 && !isLazy) {
      open = open.slice(0, entered.depth);
      isInParagraph = false;
    }
    let prefix = open.map(({ kind, width }) => (kind === "quote" ? "> " : " ".repeat(width))).join("");
    if (letter) {
      open.push({ kind: "item", width: letter.length });
      prefix += `${letter.replace(/\S+/, ({ length }) => "-".padEnd(length))}${letter.trim()} `;
      rest = rest.slice(letter.length);
      isInParagraph = true;
    }
    for (let begun; (begun = begin(rest, isInParagraph)); isInParagraph = false) {
      open.push(begun);
      prefix += begun.marker;
      rest = rest.slice(begun.marker.length);
    }

    const isMarkup = page.isMdx || (openTags > 0 && /^ *(?:<|\{[{%])/.test(rest));
    const isIndented = indentOf(rest) >= 4 && !isMarkup;
    const fence = isIndented && page.tool !== "mkdocs" ? null : readFence(lines, at, rest, open);
    if (isBlank(rest)) {
      output.push(prefix.trimEnd());
      isInParagraph = false;
    } else if (fence) {
      output.push(
        prefix +
          " ".repeat(indentOf(rest)) +
          placeholders.block(() => convertFence(fence, context), fence.info, fence.body.join("\n")),
      );
      next = fence.next;
      isInParagraph = false;
    } else if (isIndented && !isInParagraph) {
      const code = fromColumn(lines[at]!, line.length - rest.length + 4);
      output.push(prefix + placeholders.block(() => [`    ${code}`], "", code));
    } else {
      const words = /^[ \t]*(.*)/s.exec(fromColumn(lines[at]!, line.length - rest.length))![1]!;
      const unprefix = (other: string) => enter(other, open).rest;
      const spans = protectSpans(text, offset + lines[at]!.length - words.length, unprefix, context);
      if (!isBlank(spans.line) || /[^\s>]/.test(prefix))
        output.push(prefix + " ".repeat(indentOf(rest)) + spans.line);
      next = at + spans.count;
      const isBox = indentedBox.test(spans.line);
      if (isBox) open.push({ kind: "box", width: indentOf(rest) + 4 });
      isInParagraph = !isBox && !heading.test(rest) && !rule.test(rest) && !/^ *<!--/.test(rest);
      for (const [, slash] of spans.line.matchAll(/<(\/?)(?:div|ul|ol|table|figure)\b/g))
        openTags = Math.max(0, openTags + (slash ? -1 : 1));
    }
    for (; at < next; at++) offset += lines[at]!.length + 1;
  }
  return output.join("\n");
}

/** Removes the markers of the containers that a line continues, and counts them. */
function enter(line: string, open: readonly Container[]) {
  let rest = line;
  let depth = 0;
  for (const { kind, width } of open) {
    if (kind === "quote" ? !quoteMarker.test(rest) : indentOf(rest) < width && !isBlank(rest)) break;
    rest = kind === "quote" ? rest.replace(quoteMarker, "") : rest.slice(width);
    depth++;
  }
  return { rest, depth };
}

function begin(line: string, isInParagraph: boolean): (Container & { readonly marker: string }) | null {
  const [marker] = quoteMarker.exec(line) ?? [];
  if (marker !== undefined) return { kind: "quote", width: 2, marker };
  const item = itemAt(line, isInParagraph);
  return item && { kind: "item", ...item };
}

const fromColumn = (line: string, column: number) => expandTabs(line, column).slice(column);

/** The fence that `first` opens. MyST also writes fences with colons, and Jekyll with a tag. */
function readFence(lines: readonly string[], at: number, first: string, open: readonly Container[]) {
  const tag = /^ *()\{%-? *highlight +([\w+#-]+)[^%]*%\}\s*$/.exec(first);
  const [, marker, info = ""] =
    tag ?? /^ *(`{3,}(?!`)(?=[^`]*$)|~{3,}|:{3,}(?= ?\{\w[\w:-]*(?:[},]| [.#])))(.*)$/.exec(first) ?? [];
  if (marker === undefined) return null;
  const closing = tag ? /^ *\{%-? *endhighlight/ : new RegExp(`^ {0,${indentOf(first) + 3}}${marker}+\\s*$`);
  const body: string[] = [];
  let next = at + 1;
  while (next < lines.length) {
    const line = expandTabs(lines[next]!);
    const { rest, depth } = enter(line, open);
    if (depth < open.length) break;
    const column = line.length - rest.length + Math.min(indentOf(rest), indentOf(first));
    const code = fromColumn(lines[next++]!, column);
    if (closing.test(rest)) break;
    body.push(code);
  }
  return { marker, info: info.trim(), body, next };
}
