/** Follows the quotations, list items and footnotes around each line of Markdown, because a block of code ends with them. */

/** MDX allows any indentation. In plain Markdown, a line with four more spaces than its container is code. */
export type Dialect = "mdx" | "markdown";

/** `width` is the indentation of an item's further lines. A footnote behaves like an item. */
type Container = { readonly kind: "quote" } | { readonly kind: "item"; readonly width: number };

/** The state at the end of a line. */
export type Nesting = {
  readonly containers: readonly Container[];
  readonly last: "paragraph" | "empty item" | "other";
};

/** Deeper markers count as text, so that the time stays linear. */
const MAX_DEPTH = 32;

const rule = /^ *(?:- *- *-[- ]*|\* *\* *\*[* ]*|_ *_ *_[_ ]*)$/;
const underline = /^ *(?:=+|-+) *$/;
/** A heading, or a line with only a tag or the fence of a formula. */
const otherBlock = /^ *(?:#{1,6}(?: |$)|(?:<[^<>]*>|\$\$) *$)/;

export const indentation = (line: string): number => line.search(/[^ ]|$/);
export const isBlank = (line: string): boolean => indentation(line) === line.length;
export const isIndentedCode = (line: string, dialect: Dialect): boolean =>
  dialect === "markdown" && indentation(line) >= 4;

/** Removes the markers of the containers that a line continues, and counts them. In the rest, tabs have become spaces. */
export function continueContainers(line: string, { containers, last }: Nesting, dialect: Dialect) {
  let rest = expandTabs(line);
  let depth = 0;
  for (const container of containers) {
    if (container.kind === "quote") {
      const marker = /^ *> ?/.exec(rest)?.[0];
      if (marker === undefined || isIndentedCode(rest, dialect)) break;
      rest = rest.slice(marker.length);
    } else {
      const isEmpty = last === "empty item" && depth === containers.length - 1;
      if (isBlank(rest) ? isEmpty : indentation(rest) < container.width) break;
      rest = rest.slice(container.width);
    }
    depth++;
  }
  return { rest, depth };
}

/** Reads a line outside of code. `containers` are those that it continues or opens, and `after` is the state if it is not a fence. */
export function readLine(line: string, before: Nesting, dialect: Dialect) {
  const continued = continueContainers(line, before, dialect);
  const containers = before.containers.slice(0, continued.depth);
  const interrupts = before.last === "paragraph" && continued.depth === before.containers.length;
  let { rest } = continued;
  while (containers.length < MAX_DEPTH) {
    const opened = openContainer(rest, interrupts, dialect);
    if (opened === null) break;
    containers.push(opened.container);
    rest = rest.slice(opened.length);
  }
  const hasOpened = containers.length > continued.depth;
  const followsText = before.last === "paragraph" && !hasOpened;

  function classify(): Nesting["last"] {
    if (isBlank(rest)) return hasOpened && containers.at(-1)?.kind === "item" ? "empty item" : "other";
    if (isIndentedCode(rest, dialect)) return followsText ? "paragraph" : "other";
    if (followsText && interrupts && underline.test(rest)) return "other";
    return rule.test(rest) || otherBlock.test(rest) ? "other" : "paragraph";
  }

  const last = classify();
  // The further lines of a paragraph may omit the markers of its containers.
  const after: Nesting = followsText && last === "paragraph" ? before : { containers, last };
  return { rest, containers, after };
}

/** The container that a line begins, and the length of its marker. Not every list can interrupt a paragraph. */
function openContainer(
  line: string,
  interrupts: boolean,
  dialect: Dialect,
): { readonly container: Container; readonly length: number } | null {
  if (isIndentedCode(line, dialect) || rule.test(line)) return null;
  const quote = /^ *> ?/.exec(line)?.[0];
  if (quote !== undefined) return { container: { kind: "quote" }, length: quote.length };
  const footnote = /^ *\[\^[^[\] ]+\]: */.exec(line)?.[0];
  if (footnote !== undefined) return { container: { kind: "item", width: 4 }, length: footnote.length };
  const marker = /^ *(?:[-+*]|\d{1,9}[.)])(?= |$)/.exec(line)?.[0];
  if (marker === undefined || (interrupts && !/^ *(?:[-+*]|1[.)]) +[^ ]/.test(line))) return null;
  const content = line.slice(marker.length + 1);
  const gap = isBlank(content) || isIndentedCode(content, dialect) ? 0 : indentation(content);
  const width = marker.length + 1 + gap;
  return { container: { kind: "item", width }, length: width };
}

const expandTabs = (line: string) =>
  line.includes("\t")
    ? line.split("\t").reduce((left, right) => left + " ".repeat(4 - (left.length % 4)) + right)
    : line;
