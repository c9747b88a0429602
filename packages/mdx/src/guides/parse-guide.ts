/** Reads a page of the manual, which is Markdown for GitHub, as a lesson. */
import { visit } from "unist-util-visit";
import { asWarning, startOf } from "../diagnostics/problem.ts";
import { parseGitHubMarkdown } from "../markdown/syntax.ts";
import type { LessonProblem } from "../model/ir.ts";
import { type LessonReading, type LessonSource, readParsedLesson } from "../lesson/parse-lesson.ts";
import { textOf } from "../text/tree.ts";
import type { Tree, TreeNode } from "../model/tree.ts";
import { type CanImport, markExamples } from "./example-cells.ts";
import { filesOfPreviews, framePreviews, insertPreviews, isPreview } from "./previews.ts";

export function parseGuide(written: string, source: LessonSource, canImport: CanImport): LessonReading {
  const { file } = source;
  const text = written.replace(/^\uFEFF/, "").replace(/\r\n?/g, "\n");
  const tree = parseGitHubMarkdown(text);
  const inHtml = removeHtml(tree, file);
  const heading = tree.children.shift();
  if (heading?.type !== "heading" || heading.depth !== 1)
    return refused(file, "the guide has no title", "Begin it with `# ` and its title.");
  const title = plain(heading);
  const fences = markExamples(tree, text, canImport);
  const files = filesOfPreviews(tree);
  const problems = insertPreviews(tree, text, file);
  if (problems.length > 0) return { ok: false, problems };

  const previews = tree.children.filter(isPreview);
  removeGuideWords(tree);
  const frontMatter = { title, summary: "", objectives: [], needs: [], formerAnchors: {} };
  const reading = readParsedLesson(
    { text, rest: text, body: text, fences, tree, frontMatter, problems: [], problem: null },
    { ...source, files },
  );
  if (!reading.ok) return reading;
  const { lesson } = reading;
  if (lesson.components !== undefined)
    return refused(file, "a preview has components or computed values", "Remove `preview` from its fence.");
  if (lesson.cells.some(({ recordsChoices }) => recordsChoices))
    return refused(file, "a preview has a cell with `record=choices`", "Remove that option.");
  framePreviews(tree, previews);
  const summary = plain(tree.children.find(({ type }) => type === "paragraph"));
  const warnings = [...inHtml, ...(lesson.warnings ?? [])];
  return { ok: true, lesson: { ...lesson, summary, warnings, isGuide: true } };
}

/** Only the fences of guides have these words, so a lesson would warn about them. */
function removeGuideWords(tree: Tree): void {
  visit(tree, "code", (node) => {
    node.meta &&= node.meta.replace(/^(?:preview|continued)\b/, "");
  });
}

const plain = (node: TreeNode | undefined) => (node ? textOf(node).replace(/\s+/g, " ") : "");

const refused = (file: string, message: string, hint: string): LessonReading => ({
  ok: false,
  problems: [{ file, line: 1, column: 1, message, hint }],
});

/** Returns a warning for everything but comments. */
function removeHtml(tree: Tree, file: string): LessonProblem[] {
  const warnings: LessonProblem[] = [];
  const words = { message: "the site leaves out this HTML", hint: "Write Markdown, or put it in backticks." };
  visit(tree, "html", (node, place, parent) => {
    if (!/^<!--[^]*-->$/.test(node.value)) warnings.push(asWarning({ file, ...startOf(node), ...words }));
    parent!.children.splice(place!, 1);
    return place;
  });
  return warnings;
}
