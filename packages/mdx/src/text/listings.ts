/** A listing is a code block that is not a cell. */
import { visit } from "unist-util-visit";
import { noEffectWarning } from "../diagnostics/no-effect.ts";
import { startOf } from "../diagnostics/problem.ts";
import type { LessonProblem } from "../model/ir.ts";
import type { Code, Tree, TreeNode } from "../model/tree.ts";
import { type FenceWords, type IgnoredWord, readFenceWords } from "./fence-words.ts";
import { idOf } from "./tree.ts";

type Settings = {
  readonly file: string;
  /** The language of blocks that have none. */
  readonly unnamed: string | null;
  /** The problems that are already known. A fence that has one gets no further warning. */
  readonly known: readonly LessonProblem[];
};

/**
 * Rewrites the fences of listings in the one form that the highlighter reads, and warns about the words that it leaves out.
 * The highlighter would interpret some of those, such as `/word/`, although the page has no styles for them.
 */
export function readListings(tree: Tree, { file, unnamed, known }: Settings): LessonProblem[] {
  const warnings: LessonProblem[] = [];
  const inQuestions = new Set<TreeNode>();
  visit(tree, (node, _, parent) => {
    if (isQuestion(node) || (parent && inQuestions.has(parent))) inQuestions.add(node);
    if (node.type !== "code" || idOf(node) !== undefined) return;
    const at = { file, ...startOf(node) };
    if (!known.some((problem) => problem.file === at.file && problem.line === at.line))
      warnings.push(...fenceWarnings(node, file, inQuestions.has(node) ? "a question" : null));
    const read = readFence(node);
    node.meta = writeOptions(read) || null;
    node.lang = read.language ?? (node.meta ? "text" : unnamed);
  });
  return warnings;
}

/** The warnings about the listings of a text whose code has no titles or marks. `place` names it, as in "a hint". */
export function plainListingWarnings(tree: Tree, file: string, place: string): LessonProblem[] {
  const warnings: LessonProblem[] = [];
  visit(tree, "code", (node) => void warnings.push(...fenceWarnings(node, file, place)));
  return warnings;
}

const isQuestion = (node: TreeNode) => "attributes" in node && /^(?:Quiz|Predict)$/.test(node.name ?? "");

const infoOf = ({ lang, meta }: Code) => `${lang ?? ""} ${meta ?? ""}`;
const readFence = (node: Code) => readFenceWords(infoOf(node), node.value);

const writeOptions = ({ title, caption, marks }: FenceWords): string =>
  [
    ...(title ? [`title="${title}"`] : []),
    ...(caption ? [`caption="${caption}"`] : []),
    ...(marks.length > 0 ? [`{${marks.join(",")}}`] : []),
  ].join(" ");

function fenceWarnings(node: Code, file: string, plainPlace: string | null): LessonProblem[] {
  const read = readFence(node);
  const isDrawn = read.language === "mermaid" || read.language === "math";
  const all = [writeOptions(read), ...read.ignored.map(({ word }) => word)].join(" ").trim();
  const ignored: readonly IgnoredWord[] =
    all !== "" && (isDrawn || plainPlace !== null)
      ? [
          {
            word: all,
            reason: isDrawn
              ? `a \`${read.language}\` block has no options`
              : `${plainPlace} takes no options in its code blocks`,
            hint: "Remove it, and say it in the text around the block.",
          },
        ]
      : read.ignored;
  return [...Map.groupBy(ignored, ({ reason, hint }) => reason + hint).values()].map((alike) =>
    noEffectWarning(file, {
      at: startOf(node),
      setting: alike.map(({ word }) => word).join(" "),
      reason: alike[0]!.reason,
      hint: alike[0]!.hint,
    }),
  );
}
