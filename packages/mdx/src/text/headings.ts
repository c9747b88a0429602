import { SKIP, visit } from "unist-util-visit";
import { headingText } from "./formulas.ts";
import type { Heading, Notation } from "../model/ir.ts";
import { optionsWith } from "./notation.ts";
import { idOf, textOf } from "./tree.ts";
import type { Tree } from "../model/tree.ts";
import { untranslatedText } from "./own-words.ts";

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

/** The same headings with the texts that the finished tree shows, which may have macros and emoji. */
export function withShownTexts(
  headings: readonly Heading[],
  tree: Tree,
  definitions: Notation["macros"],
): Heading[] {
  const { macros } = optionsWith(definitions);
  const texts = new Map<string | undefined, string>();
  visit(tree, "heading", (node) => void texts.set(idOf(node), headingText(node, macros)));
  return headings.map((heading) => ({ ...heading, text: texts.get(heading.id) ?? heading.text }));
}

/**
 * Gives anchors to the deeper headings too. They come last, so that they never change the `others`. Each is an element inside its
 * heading, because an id of the heading itself would change the addresses of the slides.
 */
export function nameMinorHeadings(tree: Tree, others: readonly string[]): void {
  const taken = new Set([...others, "references"]);
  visit(tree, "heading", (node) => {
    if (node.depth <= 3) return;
    const id = free(slugOf(untranslatedText(node)), taken);
    taken.add(id);
    node.children.unshift({ type: "emphasis", children: [], data: { hName: "span", hProperties: { id } } });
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
