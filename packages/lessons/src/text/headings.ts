import { SKIP, visit } from "unist-util-visit";
import { headingText } from "./formulas.ts";
import type { Heading } from "./ir.ts";
import { idOf, textOf, type Tree } from "./tree.ts";

/**
 * The headings of depth 2 and 3 in the order of the text, each with an id that is unique in the lesson. Their nodes get the ids.
 * Headings inside a quiz or a prediction are left out: the page shows them only after an answer. So are those of a
 * slide that the page hides, and of private notes.
 */
export function readHeadings(tree: Tree): readonly Heading[] {
  const taken = new Set<string>();
  const headings: Heading[] = [];
  visit(tree, (node) => {
    if (
      node.type === "mdxJsxFlowElement" &&
      (node.name === "Quiz" || node.name === "Predict" || node.attributes.some(hidesOnPage))
    )
      return SKIP;
    if (node.type !== "heading" || (node.depth !== 2 && node.depth !== 3)) return;
    const id = free(slugOf(textOf(node)), taken);
    taken.add(id);
    node.data = { ...node.data, hProperties: { id } };
    headings.push({ depth: node.depth, id, text: headingText(node) });
    return;
  });
  return headings;
}

/** Gives anchors to the deeper headings too. They come last, so that they never change the `others`. */
export function nameMinorHeadings(tree: Tree, others: readonly string[]): void {
  const taken = new Set([...others, "references"]);
  visit(tree, "heading", (node) => {
    if (node.depth <= 3 || idOf(node) !== undefined) return;
    const id = free(slugOf(textOf(node)), taken);
    taken.add(id);
    node.data = { ...node.data, hProperties: { id } };
  });
}

export const hidesOnPage = ({ name, value }: { name?: string; value?: unknown }) =>
  name === "data-slide" && (value === "only" || value === "notes");

/** Like GitHub: lower case, without punctuation, with hyphens for spaces. */
export function slugOf(text: string): string {
  const slug = text
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}\s_-]/gu, "")
    .trim()
    .replace(/\s/g, "-");
  return slug === "" ? "section" : slug;
}

function free(slug: string, taken: ReadonlySet<string>): string {
  let id = slug;
  for (let copy = 1; taken.has(id); copy++) id = `${slug}-${copy}`;
  return id;
}
