/** Parts of a lesson's text as HTML, for pages that show them without the lesson. */
import { visit } from "unist-util-visit";
import { markOf } from "../components/marks.ts";
import { treeHtml } from "../exercises/markdown-html.ts";
import type { Mentioned } from "../exercises/mentions-as-text.ts";
import { withTargets, type Origin } from "../files/written-addresses.ts";
import type { LessonIR } from "../model/ir.ts";
import { idOf, textOf } from "../text/tree.ts";
import type { Tree, TreeNode } from "../model/tree.ts";
import { workIn } from "../bibliography/work-in.ts";
import { type CitationForm, citationParts } from "../bibliography/citation-text.ts";

type Source = Pick<LessonIR, "tree" | "cells" | "notation" | "format" | "translation"> & Origin;

const nameOf = (node: TreeNode) => ("attributes" in node ? node.name : null);
const attributeOf = (node: TreeNode, name: string) =>
  "attributes" in node ? node.attributes.find((one) => "name" in one && one.name === name)?.value : undefined;

/** The content of `<Takeaways>`, or else of the section with that word in its heading. Empty if there is neither. */
export function keyPointsHtml(lesson: Source, mentioned: Mentioned): string {
  const points: TreeNode[] = [];
  visit(lesson.tree!, (node) => {
    if (nameOf(node) === "Takeaways") points.push(node);
  });
  const blocks = lesson.tree!.children;
  const heading = blocks.findLast((node) => node.type === "heading" && /takeaways/i.test(textOf(node)));
  if (points.length === 0 && heading?.type === "heading")
    for (const node of blocks.slice(blocks.indexOf(heading) + 1)) {
      if (node.type === "heading" && node.depth <= heading.depth) break;
      points.push(node);
    }
  return htmlOf(points, lesson, mentioned);
}

/** The last three paragraphs, lists, formulas and open cells before a question, within its section. */
export function leadHtml(lesson: Source, question: string, mentioned: Mentioned): string {
  let before: readonly TreeNode[] = [];
  visit(lesson.tree!, (node, place, parent) => {
    if (/^(?:Quiz|Predict)$/.test(nameOf(node) ?? "") && attributeOf(node, "id") === question)
      before = parent!.children.slice(0, place);
  });
  const shown = before
    .slice(before.findLastIndex(({ type }) => type === "heading") + 1)
    .filter(({ type }) => ["paragraph", "list", "blockquote", "math", "code"].includes(type))
    .filter((node) => !lesson.cells.some(({ id, isFolded }) => isFolded && id === idOf(node)));
  return htmlOf(shown.slice(-3), lesson, mentioned);
}

/** The text inside an `<Exercise>`. */
export function taskHtml(lesson: Source, exercise: string, mentioned: Mentioned): string {
  const task: TreeNode[] = [];
  visit(lesson.tree!, (node) => {
    if (nameOf(node) === "Exercise" && attributeOf(node, "id") === exercise) task.push(node);
  });
  return htmlOf(task, lesson, mentioned);
}

function htmlOf(nodes: readonly TreeNode[], lesson: Source, { works, definitions }: Mentioned): string {
  /** Elements need the lesson's page, so only their text remains. */
  function plain(node: TreeNode): TreeNode[] {
    const name = nameOf(node);
    const id = String(attributeOf(node, "id"));
    const read = markOf(node)?.reads.find(({ attribute }) => attribute === null);
    if (read) return [{ type: "text", value: String(read.initial ?? "…") }];
    if (name === "Sidenote" || /^footnote|Expression$/.test(node.type)) return [];
    if (!("children" in node)) return [node];
    const work = name === "Cite" && works.get(id);
    if (work) {
      const written = attributeOf(node, "inText") === undefined ? "whole" : "inText";
      const form = (attributeOf(node, "form") ?? written) as CitationForm;
      return [{ type: "text", value: citationParts(workIn(lesson.translation, work), form).join("") }];
    }
    if (name === "Term" && node.children.length === 0)
      return [{ type: "text", value: definitions.get(id)?.term ?? id }];
    const children = node.children.flatMap(plain);
    if (/^(?:sub|sup)$/.test(name ?? ""))
      return [{ type: "emphasis", data: { hName: name }, children } as TreeNode];
    return "attributes" in node ? children : [{ ...node, children } as TreeNode];
  }
  const links = lesson.tree!.children.filter(({ type }) => type === "definition");
  const tree = structuredClone({ type: "root", children: [...nodes.flatMap(plain), ...links] }) as Tree;
  withTargets(lesson)(tree);
  return treeHtml(tree, lesson);
}
