import type { Attributes, SvgTag } from "../svg/element.ts";

/** A piece of a page as plain data, which may contain drawings. React can render it and `renderHtml` can write it. */
export type Markup = {
  readonly tag: HtmlTag | SvgTag;
  readonly attributes: Attributes;
  readonly children: readonly (Markup | string)[];
};

/** The HTML tags that views use. None of them can load or run anything. */
export type HtmlTag =
  | ("div" | "section" | "h2" | "p" | "span" | "b" | "small" | "ins" | "del")
  | ("ol" | "ul" | "li" | "details" | "summary" | "input")
  | ("table" | "thead" | "tbody" | "tr" | "th" | "td");

/** A child of an element. A view passes `null` or `false` for a part that it leaves out. */
export type Child = Markup | string | null | false;

/** An HTML element. A text as the second argument is its class. */
export function html(tag: HtmlTag, attributes: Attributes | string, ...children: readonly Child[]): Markup {
  return {
    tag,
    attributes: typeof attributes === "string" ? { class: attributes } : attributes,
    children: children.filter((child) => child !== null && child !== false),
  };
}

/** A part that the reader opens and closes, also without scripts. */
export const folded = (
  { name, isOpen }: { readonly name: string; readonly isOpen: boolean },
  summary: readonly Child[],
  ...children: readonly Child[]
): Markup =>
  html(
    "details",
    { class: name, ...(isOpen && { open: "open" }) },
    html("summary", {}, ...summary),
    ...children,
  );

/** The first row of a table. */
export const tableHead = (columns: readonly string[]): Markup =>
  html("thead", {}, html("tr", {}, ...columns.map((column) => html("th", { scope: "col" }, column))));

/** A list of sentences; null if there are none. */
export const sentences = (name: string, texts: readonly string[]): Markup | null =>
  texts.length === 0 ? null : html("ul", name, ...texts.map((text) => html("li", {}, text)));

/** A table of texts that is closed at first. It scrolls in its place, also by keyboard. */
export function foldedTable(
  title: string,
  columns: readonly string[],
  rows: readonly (readonly string[])[],
): Markup {
  const body = rows.map((cells) => html("tr", {}, ...cells.map((cell) => html("td", {}, cell))));
  return folded(
    { name: "lc-more", isOpen: false },
    [title],
    html(
      "div",
      { class: "lc-scrolls", role: "group", "aria-label": title, tabindex: 0 },
      html("table", "lc-rows", tableHead(columns), html("tbody", {}, ...body)),
    ),
  );
}
