/** The mistakes in a lesson's text that would break its page or change what it shows. */
import { elementProblems } from "./element-problems.ts";
import type { LessonProblem } from "../model/ir.ts";
import { withoutExposedCode } from "../text/markdown-marks.ts";
import { markdownProblems } from "../text/markdown-problems.ts";
import { unknownNames } from "./text-names.ts";
import type { Tree } from "../model/tree.ts";

export function pageProblems(
  tree: Tree,
  { text, file, elements, isNotebook = false }: PageSource,
): readonly LessonProblem[] {
  // The writer of a notebook has already seen what Markdown makes of the text.
  const inMarkdown = isNotebook ? [] : markdownProblems(tree, text, file);
  return [
    ...withoutExposedCode(unknownNames(tree, elements, file), inMarkdown, text),
    ...elementProblems(tree, file),
    ...inMarkdown,
  ];
}

type PageSource = {
  /** The text from which the tree was parsed. */
  readonly text: string;
  readonly file: string;
  /** The elements that the page has. */
  readonly elements: readonly string[];
  readonly isNotebook?: boolean;
};
