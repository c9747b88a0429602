/** Other tools hide some parts of a note with markers that mean nothing in Markdown, so the page would show those parts. */
import { visit } from "unist-util-visit";
import type { LessonProblem } from "../model/ir.ts";
import { startOf } from "../diagnostics/problem.ts";
import type { Tree } from "../model/tree.ts";
import { withoutCode } from "./private-text.ts";
import { comments } from "./tags.ts";

const comment = {
  message: "the page would show this private comment to everyone",
  hint: "Write `<!-- ... -->`, or convert the notes with `lightcone import FOLDER`.",
};
const fold = {
  severity: "warning",
  message: "the page does not fold this part, so readers see its content at once",
  hint: "Write `<details><summary>Title</summary> ... </details>`, or convert the notes with `lightcone import FOLDER`.",
} as const;

const markers = [
  [/(?<!\\)\{\s*\/\*/g, comment],
  [/^[ \t>]*(?:\?\?\?-? *\p{L}[\p{L} -]*(?:".*)?$|=== +"|\/{3,} *details\b)|> *\[![^\]\n]{1,50}\]-/gmu, fold],
  [
    /(?<!:):{3,} *(?:\{?\.?(?:details|dropdown|toggle|spoiler|solution)\b|\{.*collapse=["']?true)|:class:.*\bdropdown/g,
    fold,
  ],
  [/\{: *\.solution|\{% *tabs\b|<Tabs\b|<Details\b.*summary=|<(?:Solution|Spoiler)>/g, fold],
] as const;

/** `tree` is that of `text` as it was written. */
export function findUnconverted(tree: Tree, text: string, file: string): LessonProblem[] {
  const prose = withoutCode(tree, text).replace(comments, ({ length }) => " ".repeat(length));
  const problems: LessonProblem[] = [];
  for (const [pattern, words] of markers) {
    let line = 1;
    let start = 0;
    let at = 0;
    for (const { index } of prose.matchAll(pattern)) {
      for (; at < index; at++)
        if (text[at] === "\n") {
          line = line + 1;
          start = at + 1;
        }
      problems.push({ file, line, column: index - start + 1, ...words });
    }
  }
  visit(tree, "code", (node) => {
    if (!/^(?:\{|ad-)/.test(node.lang ?? "")) return;
    const isFolded =
      /^\{(?:dropdown|toggle|solution(?:-start)?)\}/.test(node.lang!) ||
      /^(?::class:.*(?:dropdown|toggle)|:?tags:.*(?:hide|remove)-(?:cell|input)|collapse: *(?:true|close)|#\| *code-fold: *true)/im.test(
        node.value,
      );
    if (isFolded) problems.push({ file, ...startOf(node), ...fold });
  });
  return problems;
}
