/** The steps that give the tree of an MDX lesson everything that a note has. */
import type { Translation } from "@lightcone/base";
import { pageProblems } from "./page-problems.ts";
import { startOf } from "../diagnostics/problem.ts";
import { keepEscapedMarkers, showAlerts, showEmoji } from "../markdown/github-marks.ts";
import { readMediaTags } from "../markdown/media-tags.ts";
import { ownAnchors } from "../text/addresses.ts";
import { readFormulas } from "../text/formulas.ts";
import { nameMinorHeadings } from "../text/headings.ts";
import type { LessonProblem, Notation } from "../model/ir.ts";
import { markDisplayed } from "../text/notation.ts";
import { readTheorems } from "../text/theorems.ts";
import type { Tree } from "../model/tree.ts";

type MdxFile = {
  readonly text: string;
  readonly file: string;
  readonly elements: readonly string[] | null;
  readonly isNotebook?: boolean;
};

/** The first step, for each file by itself, because it needs the text as it was written. */
export function prepareFile(tree: Tree, { elements, ...source }: MdxFile): LessonProblem[] {
  const inMedia = readMediaTags(tree, source.file);
  markDisplayed(tree, source.text);
  const inPage = elements === null ? [] : pageProblems(tree, { ...source, elements });
  keepEscapedMarkers(tree, source.text);
  return [...inMedia, ...inPage];
}

/** The second step, when the tree has the shared parts and its headings have their anchors. */
export function readNotation(
  tree: Tree,
  file: string,
  translation?: Translation,
): { notation: Notation; problems: LessonProblem[] } {
  const { notation, problems } = readFormulas(tree, file);
  const theorems = readTheorems(
    tree,
    ownAnchors(tree),
    (node, message, hint) => problems.push({ file, ...startOf(node), message, hint }),
    translation,
  );
  return { notation: { ...notation, theorems }, problems };
}

/** The last step, after questions have taken their text and exercises their sections. The page also has these `anchors`. */
export function finishTree(tree: Tree, anchors: readonly string[], translation?: Translation): void {
  nameMinorHeadings(tree, [...anchors, ...ownAnchors(tree)]);
  showEmoji(tree);
  showAlerts(tree, translation);
}
