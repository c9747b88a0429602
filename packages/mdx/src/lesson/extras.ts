/** A lesson with `<Takeaways ends>` ends at these key points. The text after them is its extras. */
import { visit } from "unist-util-visit";
import { asWarning, startOf } from "../diagnostics/problem.ts";
import type { Extras, LessonIR, LessonProblem } from "../model/ir.ts";
import type { Tree, TreeNode } from "../model/tree.ts";
import { type MdxElement, readElement } from "../text/elements.ts";
import { readingMinutes } from "../text/reading-time.ts";
import { idOf } from "../text/tree.ts";

type Reading = {
  readonly fields: Pick<LessonIR, "readingMinutes" | "extras">;
  readonly problems: readonly LessonProblem[];
};

/** Needs the tree with its shared parts, and with the ids of its headings and cells. */
export function readExtras(tree: Tree, file: string): Reading {
  const whole = readingMinutes(tree);
  const { end, problems } = findEnd(tree, file);
  if (end === undefined) return { fields: { readingMinutes: whole }, problems };
  const start = tree.children.indexOf(end) + 1;
  const later = tree.children.slice(start);
  if (!later.some(isShown)) {
    const unused = asWarning({
      file,
      ...startOf(end),
      message: "`ends` has no effect, because nothing follows these key points",
      hint: "Remove `ends`, or write the extras after `</Takeaways>`.",
    });
    return { fields: { readingMinutes: whole }, problems: [...problems, unused] };
  }
  const minutes = readingMinutes({ ...tree, children: tree.children.slice(0, start) });
  const extras = {
    readingMinutes: whole - minutes,
    ...idsIn({ ...tree, children: later }, file),
    position: startOf(end),
  };
  return { fields: { readingMinutes: minutes, extras }, problems };
}

type Block = Tree["children"][number];

/** The block with the key points at which the lesson ends, and the wrong uses of `ends`. */
function findEnd(tree: Tree, file: string): { end: Block | undefined; problems: LessonProblem[] } {
  const problems: LessonProblem[] = [];
  let end: Block | undefined;
  for (const block of tree.children)
    visit(block, (node) => {
      if (!isElement(node, "Takeaways")) return;
      const ends = node.attributes.find((one) => one.type === "mdxJsxAttribute" && one.name === "ends");
      if (ends === undefined) return;
      const report = (message: string, hint: string) =>
        problems.push({ file, ...startOf(node), message, hint });
      const isAtTopLevel =
        node === block || (block.type === "paragraph" && block.children.includes(node as never));
      if (ends.value !== null)
        report(
          "`ends` takes no value",
          "Write `<Takeaways ends>` to end the lesson here, or else `<Takeaways>`.",
        );
      else if (!isAtTopLevel)
        report(
          `a lesson cannot end inside ${containerName(block)}`,
          "Move `<Takeaways ends>` out of it, or remove `ends`.",
        );
      else if (end !== undefined)
        report(
          `the lesson already ends at the key points in line ${startOf(end).line}`,
          "Keep `ends` on only one `<Takeaways>`.",
        );
      else end = block;
    });
  return { end, problems };
}

const isElement = (node: TreeNode, name: string): node is MdxElement =>
  "attributes" in node && node.name === name;

const containers: Partial<Record<Block["type"], string>> = {
  list: "a list",
  blockquote: "a quotation",
  footnoteDefinition: "a footnote",
};

const containerName = (block: Block): string =>
  "attributes" in block && block.name ? `\`<${block.name}>\`` : (containers[block.type] ?? "another block");

const isShown = ({ type }: Block): boolean =>
  !["definition", "footnoteDefinition", "mdxjsEsm", "mdxFlowExpression"].includes(type);

function idsIn(tree: Tree, file: string): Pick<Extras, "headings" | "cells" | "exercises"> {
  const headings: string[] = [];
  const cells: string[] = [];
  const exercises: string[] = [];
  visit(tree, (node) => {
    const id = idOf(node);
    if (node.type === "heading" && id !== undefined) headings.push(id);
    if (node.type === "code" && id !== undefined) cells.push(id);
    if (isElement(node, "Exercise")) exercises.push(String(readElement(node, file).values["id"]));
  });
  return { headings, cells, exercises };
}
