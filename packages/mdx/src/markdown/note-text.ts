import type { Translation } from "@lightcone/base";
import { asWarning, startOf, type Warn } from "../diagnostics/problem.ts";
import { readCells } from "../text/cells.ts";
import type { LessonProblem } from "../model/ir.ts";
import { markDisplayed } from "../text/notation.ts";
import type { Tree } from "../model/tree.ts";
import { removeInnerComments } from "./inner-comments.ts";
import { publicText, withoutSplitComments } from "./private-text.ts";
import { withSafeHtml } from "./safe-html.ts";
import { parseGitHubMarkdown } from "./syntax.ts";
import { escapeUnknownTags } from "./tags.ts";
import { findUnconverted } from "./unconverted.ts";

export const warnIn =
  (file: string, problems: LessonProblem[]): Warn =>
  (node, message, hint) =>
    void problems.push(asWarning({ file, ...startOf(node), message, hint }));

/** Parses Markdown below its front matter, and adds to `problems`. `prepare` can change the tree before its HTML is read. */
export function parseNoteText<Prepared>(
  text: string,
  file: string,
  problems: LessonProblem[],
  prepare: (written: Tree) => Prepared,
  translation?: Translation,
) {
  const warn = warnIn(file, problems);
  const { written, rest } = parseText(text);
  const body = publicText(written, rest);
  removeInnerComments(written);
  const { cells, problems: inFences } = readCells(written, rest, file);
  const lines = rest.split("\n");
  problems.push(
    ...inFences.map((problem) =>
      /\bts\s+cell\b|\bcell\s+id=/.test(lines[problem.line - 1]!) ? problem : asWarning(problem),
    ),
  );
  problems.push(...findUnconverted(written, rest, file));
  markDisplayed(written, rest);
  const prepared = prepare(written);
  escapeUnknownTags(written, rest, warn);
  return { tree: withSafeHtml(written, warn, translation), body, cells, prepared };
}

function parseText(text: string): { written: Tree; rest: string } {
  const written = parseGitHubMarkdown(text);
  const rest = withoutSplitComments(written, text);
  return rest === text ? { written, rest } : parseText(rest);
}
