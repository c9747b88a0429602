/** A block with the fence `mdx preview` is shown as source, and then as a part of a lesson. */
import { visit } from "unist-util-visit";
import { startOf } from "../diagnostics/problem.ts";
import type { ExerciseFiles } from "../model/exercises.ts";
import { splitFrontMatter } from "../text/front-matter.ts";
import type { LessonProblem } from "../model/ir.ts";
import { parseTree } from "../text/tree.ts";
import type { Code, Tree, TreeNode } from "../model/tree.ts";

type Preview = Code & { readonly lang: "mdx" };
type Flow = Extract<TreeNode, { type: "mdxJsxFlowElement" }>;

export const isPreview = (node: TreeNode): node is Preview =>
  node.type === "code" && node.lang === "mdx" && /^preview\b/.test(node.meta ?? "");

/** Puts the content of each preview after its listing. The new nodes have their true positions in the guide. */
export function insertPreviews(tree: Tree, text: string, file: string): LessonProblem[] {
  const problems: LessonProblem[] = [];
  visit(tree, "code", (node) => {
    if (!isPreview(node) || startOf(node).column === 1) return;
    const hint = "Move the block, so that the fence begins its line.";
    problems.push({ file, ...startOf(node), message: "a preview cannot be indented", hint });
  });
  tree.children = tree.children.flatMap((node) => {
    if (!isPreview(node)) return node;
    const fence = startOf(node).line;
    const head = node.value.startsWith("---\n") ? splitFrontMatter(node.value, file) : null;
    problems.push(...(head?.problems ?? []).map((each) => ({ ...each, line: each.line + fence })));
    const body = head?.body ?? node.value;
    const end = text.indexOf("\n", node.position!.start.offset) + 1 + node.value.length;
    const blanks = text.slice(0, end - body.length).replace(/.+/g, ({ length }) => " ".repeat(length));
    const parsed = parseTree(blanks + body, file);
    if (parsed.problem !== null) problems.push(parsed.problem);
    return [node, ...parsed.tree.children];
  });
  return problems;
}

/** Wraps the content of each preview in one element. This comes last, because a lesson has its elements at the top level. */
export function framePreviews(tree: Tree, listings: readonly Preview[]): void {
  for (const listing of listings) {
    const start = tree.children.indexOf(listing) + 1;
    const next = tree.children.findIndex((node) => startOf(node).line > listing.position!.end.line);
    const children = tree.children.slice(start, next < 0 ? undefined : next) as Flow["children"];
    tree.children.splice(start, children.length, {
      type: "mdxJsxFlowElement",
      name: "div",
      attributes: [{ type: "mdxJsxAttribute", name: "className", value: "prose docs-preview" }],
      children,
    });
  }
}

/** The files of the exercises and drills in previews. Each is a listing whose title is its path, such as `drills/ID.ts`. */
export function filesOfPreviews({ children }: Tree): ExerciseFiles {
  const previews = children.filter(isPreview);
  const files: Record<string, string> = {};
  for (const { meta, value } of children.filter((node) => node.type === "code")) {
    const [, path, id] = /title="((?:exercises|drills)\/([\w-]+)[^"]+)"/.exec(meta ?? "") ?? [];
    if (path && previews.some((preview) => preview.value.includes(`id="${id}"`))) files[path] = `${value}\n`;
  }
  return files;
}
