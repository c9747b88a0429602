import { append, uncurryThis } from "../primordials.ts";
import { groupDigits } from "./text.ts";

/** The text of a value before it is broken into lines. */
export type Doc = {
  readonly open: string;
  readonly items: readonly Item[];
  readonly close: string;
  /** The whole text on one line; null if that is too long. */
  readonly flat: string | null;
};

/** An entry with its label, such as `term: `. */
export type Item = { readonly label: string; readonly doc: Doc };

/** The maximum length of a line, which fits beside a lesson's text without scrolling. */
const width = 76;
/** Entries without a label share a line if they are at most this long. */
const short = 16;

export const createText = (content: string): Doc => ({ open: content, items: [], close: "", flat: content });

/** The entry that replaces omitted entries. */
export const markOmitted = (count: number): Item => ({
  label: "",
  doc: createText(`… ${groupDigits(count)} more`),
});

/** Entries between brackets. On one line, `space` separates them from the brackets: `{ a: 1 }`, but `[1]`. */
export function createGroup(open: string, items: readonly Item[], close: string, space: "" | " "): Doc {
  let flat: string | null = open + space;
  for (let place = 0; place < items.length && flat !== null; place += 1) {
    const { label, doc } = items[place]!;
    const isLast = place === items.length - 1;
    flat = doc.flat === null ? null : flat + label + doc.flat + (isLast ? space + close : ", ");
    if (flat !== null && flat.length > width) flat = null;
  }
  return { open, items, close, flat: items.length === 0 ? open + close : flat };
}

/** Writes a document and breaks long lines. `indent` is the indentation of its own lines. */
export function layout(doc: Doc, indent = 0, before = 0): string {
  if (doc.flat !== null && (doc.items.length === 0 || indent + before + doc.flat.length <= width))
    return doc.flat;
  const margin = spaces(indent + 2);
  let result = doc.open;
  const lines = fillLines(doc.items, width - indent - 2);
  for (let place = 0; place < lines.length; place += 1) {
    const { label, doc: inner } = lines[place]!;
    const comma = place < lines.length - 1 ? "," : "";
    result += `\n${margin}${label}${layout(inner, indent + 2, label.length + 1)}${comma}`;
  }
  return `${result}\n${spaces(indent)}${doc.close}`;
}

/** Combines short entries without a label, as many as fit on a line. */
function fillLines(items: readonly Item[], room: number): readonly Item[] {
  const lines: Item[] = [];
  let line = "";
  const finish = () => {
    if (line !== "") append(lines, { label: "", doc: createText(line) });
    line = "";
  };
  for (let place = 0; place < items.length; place += 1) {
    const { label, doc } = items[place]!;
    const isShort = label === "" && doc.flat !== null && doc.flat.length <= short;
    if (!isShort || line.length + doc.flat!.length + 3 > room) finish();
    if (isShort) line += (line === "" ? "" : ", ") + doc.flat!;
    else append(lines, items[place]!);
  }
  finish();
  return lines;
}

const repeat = uncurryThis(String.prototype.repeat);
const spaces = (count: number): string => repeat(" ", count);
