/** The second pass: walks through lists and quotes, and converts the blocks in them. */
import { callout, colonBox, mkdocsBoxes, slashBox, takeHeading } from "./boxes.ts";
import type { BlockRule, Context } from "./context.ts";
import {
  classLine,
  endOf,
  endOfIndented,
  heading,
  indentOf,
  interrupts,
  isBlank,
  itemAt,
  quoteMarker,
  rule,
} from "./lines.ts";
import { alertOf, anchor, box, quote } from "./markdown.ts";
import { columnRule, lineBlock, simpleTable } from "./pandoc-blocks.ts";
import { blockPlaceholder } from "./placeholders.ts";
import { moduleLines, taggedBlock } from "./tags.ts";
import {
  classesIn,
  foldsContent,
  hiddenSection,
  hiddenSolution,
  isHidden,
  taggedCell,
} from "./visibility.ts";

export function convertBlocks(lines: readonly string[], context: Context): string[] {
  const result: string[] = [];
  for (let at = 0; at < lines.length;) {
    const { output, next } = convertBlock(lines, at, context);
    if (output.length === 0) context.leaveOut(lines.slice(at, next).join("\n"));
    // Only empty lines that were written one after the other are kept, since they may be in indented code.
    const isRepeated =
      output[0] === "" && result.at(-1) === "" && !(isBlank(lines[at]!) && isBlank(lines[at - 1]!));
    for (const line of output.slice(isRepeated ? 1 : 0)) result.push(line);
    at = next;
  }
  return result;
}

function convertBlock(lines: readonly string[], at: number, context: Context) {
  if (isBlank(lines[at]!)) return { output: [""], next: at + 1 };
  if (context.page.tool === "quarto" && columnRule.test(lines[at]!))
    context.report(
      lines[at]!,
      "this may be a table of Pandoc, which is shown as text. Write it with | between its cells.",
    );
  if (rule.test(lines[at]!)) return { output: [lines[at]!], next: at + 1 };
  for (const convert of rules) {
    const converted = convert(lines, at, context);
    if (converted) return converted;
  }
  return paragraph(lines, at, context);
}

/** Every lesson has a table of contents already, and no page breaks or pauses. */
const layoutMarker: BlockRule = (lines, at) => {
  if (itemAt(lines[at]!) && /^\s*\{: *toc *\}/.test(lines[at + 1] ?? "")) return { output: [], next: at + 2 };
  const marker = /^\s*(?:\[toc\]|\[\[_?toc_?\]\]|\\newpage|\\pagebreak|\. \. \.|\+\+\+(?: \{.*)?)\s*$/i;
  return marker.test(lines[at]!) ? { output: [], next: at + 1 } : null;
};

const blockQuote: BlockRule = (lines, at, context) => {
  const next = endOf(lines, at, (line) => quoteMarker.test(line));
  if (next === at) return null;
  const body = lines.slice(at, next).map((line) => line.replace(quoteMarker, ""));
  return { output: callout(body, context) ?? quote(context.blocks(body)), next };
};

const listItem: BlockRule = (lines, at, context) => {
  const item = itemAt(lines[at]!);
  if (!item) return null;
  const next = endOfIndented(lines, at + 1, item.width);
  const body = lines.slice(at, next).map((line, i) => line.slice(i === 0 ? item.marker.length : item.width));
  const [first = "", ...others] = context.blocks(body);
  return {
    output: [item.marker + first, ...others.map((line) => line && " ".repeat(item.width) + line)],
    next,
  };
};

const definition = /^ {0,2}: +(?=[^\s|])/;

const definitionList: BlockRule = (lines, at, context) => {
  const skipBlank = (index: number) => (lines[index] === "" ? index + 1 : index);
  const isDefinition = (index: number) => definition.test(lines[skipBlank(index)] ?? "");
  if (!isDefinition(at + 1) || /^\s*[|#]/.test(lines[at]!) || blockPlaceholder.test(lines[at]!)) return null;
  const output = ["", "<dl>", "<dt>", "", context.inline(lines[at]!.trim()), "", "</dt>"];
  let next = at + 1;
  while (isDefinition(next)) {
    const start = skipBlank(next);
    const width = definition.exec(lines[start]!)![0].length;
    next = endOfIndented(lines, start + 1, 2);
    const body = lines
      .slice(start, next)
      .map((line, i) => line.slice(i === 0 ? width : Math.min(width, indentOf(line))));
    output.push("<dd>", "", ...context.blocks(body), "", "</dd>");
  }
  return { output: [...output, "</dl>", ""], next };
};

const mystLabel: BlockRule = (lines, at) => {
  const [, label] = /^ *\(([^()]+)\)=\s*$/.exec(lines[at]!) ?? [];
  return label === undefined ? null : { output: ["", anchor(label), ""], next: at + 1 };
};

/** Python-Markdown needs no space after the marker of a heading. */
const tightHeading: BlockRule = (lines, at, { page, inline }) =>
  page.tool === "mkdocs" && /^#{1,6}\p{L}/u.test(lines[at]!)
    ? { output: [inline(lines[at]!.replace(/^#+/, "$& "))], next: at + 1 }
    : null;

/** Jekyll's themes make a box of a block that has a class such as `{: .box-note}` or `{: .solution}`. */
const classedBlock: BlockRule = (lines, at, context) => {
  const start = classLine.test(lines[at]!) ? at + 1 : at;
  if (isBlank(lines[start] ?? "")) return null;
  const end = endOfBlock(lines, start);
  const [attributes = "", next] = start > at ? [lines[at], end] : [lines[end], end + 1];
  if (!classLine.test(attributes)) return null;
  const classes = classesIn(attributes);
  if (
    isHidden(
      attributes,
      context,
      classes.filter((name) => name !== "notes" && name !== "comment"),
    )
  )
    return { output: [], next };
  const kinds = classes.map((name) => name.replace(/-title$/, "").replace(/^\w+-+/, ""));
  const kind = kinds.find(foldsContent) ?? kinds.find(alertOf);
  if (kind === undefined || heading.test(lines[start]!)) return null;
  const { title, body } = takeHeading(lines.slice(start, end).map((line) => line.replace(quoteMarker, "")));
  const fold = foldsContent(kind) ? "closed" : undefined;
  return { output: box({ kind, title: context.inline(title), fold }, context.blocks(body)), next };
};

function endOfBlock(lines: readonly string[], at: number): number {
  if (quoteMarker.test(lines[at]!)) return endOf(lines, at, (line) => quoteMarker.test(line));
  if (!itemAt(lines[at]!)) {
    const end = endOfParagraph(lines, at);
    return end > at + 1 && classLine.test(lines[end - 1]!) ? end - 1 : end;
  }
  const isInList = (line = "") => itemAt(line) !== null || indentOf(line) > 0;
  // Only the first item looks for the end of its list.
  if (isInList(lines[at - 1] || lines[at - 2])) return at + 1;
  let end = endOf(lines, at, (line) => isBlank(line) || isInList(line));
  while (isBlank(lines[end - 1]!)) end--;
  return end;
}

const rules = [
  taggedCell,
  hiddenSection,
  hiddenSolution,
  layoutMarker,
  classedBlock,
  blockQuote,
  listItem,
  mkdocsBoxes,
  colonBox,
  slashBox,
  moduleLines,
  taggedBlock,
  mystLabel,
  tightHeading,
  simpleTable,
  lineBlock,
  definitionList,
];

function endOfParagraph(lines: readonly string[], at: number): number {
  const isWhole = (line: string) => heading.test(line) || isBlank(line.replace(blockPlaceholder, ""));
  if (isWhole(lines[at]!)) return at + 1;
  const end = endOf(
    lines,
    at + 1,
    (line) => !interrupts(line) && !isWhole(line) && !classLine.test(line) && !line.startsWith("+++"),
  );
  return classLine.test(lines[end] ?? "") ? end + 1 : end;
}

function paragraph(lines: readonly string[], at: number, context: Context) {
  const next = endOfParagraph(lines, at);
  const text = lines.slice(at, next).join("\n").replace(/^ +/, "");
  // Unlike a backslash, two spaces do no harm in tables and HTML.
  const broken = context.site.project.keepsLineBreaks ? text.replace(/(?<![\\|]| {2})\n/g, "  \n") : text;
  const output = context.inline(broken).split("\n");
  // A table of kramdown needs no head.
  if (
    context.page.tool === "jekyll" &&
    output.every((line) => /^\|.*\|\s*$/.test(line) && !/^[-|:\s]+$/.test(line))
  ) {
    const columns = output[0]!.split(/(?<!\\)\|/).length - 2;
    output.unshift(`${"| ".repeat(columns)}|`, `${"| --- ".repeat(columns)}|`);
  }
  return { output, next };
}
