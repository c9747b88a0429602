/** A part of a caption, a title or a label. `offset` is the index at which it begins. */
export type LabelPart = {
  readonly kind: "text" | "code" | "formula";
  readonly value: string;
  readonly offset: number;
};

// The limits on the lengths keep the cost linear.
const marks = new RegExp(
  [
    /\\(?<dollar>\$)/,
    /(?<!`)`(?<code>[^`]{1,500})`(?!`)/,
    /\\\((?<inParentheses>(?:(?!\\\()[^]){1,500}?)\\\)/,
    /(?<!\$)\$\$(?!\s)(?<doubled>(?:\\[^]|[^$\\]){1,500})\$\$/,
    // The dollar signs of a formula touch it, and no digit touches them. So `$5 or $6` and `5$/6$` are text, like `$HOME/$USER`.
    /(?<![\d$])\$(?!\s)(?<single>(?:\\[^]|[^$\\`]){1,500})(?<!\s)\$(?!\d)(?<![^\w)}\]]\$(?=\w))/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "g",
);

/** Finds the formulas (`$n$`, `\(n\)`) and the code in backticks in a line of plain text. `\$` is a dollar sign. */
export function labelParts(label: string): LabelPart[] {
  const parts: LabelPart[] = [];
  let end = 0;
  for (const { 0: whole, index: offset, groups } of label.matchAll(marks)) {
    const { dollar, code, inParentheses, doubled, single } = groups!;
    if (offset > end) parts.push({ kind: "text", value: label.slice(end, offset), offset: end });
    const kind = dollar ? "text" : code ? "code" : "formula";
    parts.push({ kind, value: dollar ?? code ?? inParentheses ?? doubled ?? single!, offset });
    end = offset + whole.length;
  }
  if (end < label.length) parts.push({ kind: "text", value: label.slice(end), offset: end });
  return parts;
}
