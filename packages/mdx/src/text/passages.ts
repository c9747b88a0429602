/** The text of a lesson as the search reads it. */
import type { LessonIR, Mention } from "../model/ir.ts";
import { labelOf } from "./lesson-labels.ts";
import { idOf } from "./tree.ts";
import type { TreeNode } from "../model/tree.ts";

/** A paragraph, an item of a list, a row of a table, or the code of a cell. */
export type Passage = {
  /** The id of the last heading before it; null before the first heading. */
  readonly section: string | null;
  /** The cell or the exercise that contains it. */
  readonly part: { readonly kind: "cell" | "exercise"; readonly id: string } | null;
  /** The visible text. `gap` is at each place where the page shows something else, such as a formula. */
  readonly text: string;
  /** The ids of the glossary's terms in it. */
  readonly terms: readonly string[];
  /** The ids of the claims in it. */
  readonly claims: readonly string[];
  /** Present if the page hides it until the reader unfolds it, like the answer to a question. */
  readonly isFolded?: true;
};

/** Marks a place where the text of the page is different. Authors never write this character. */
export const gap = "\uE000";

type Part = Passage["part"];
type Open = { section: string | null; part: Part; text: string; terms: string[]; claims: string[] };

/** Attributes whose text the page shows. */
const shown = ["ask", "wrong", "caption"];

/**
 * The passages of a lesson in the order of the text. Questions with options are left out, because the page hides their explanations
 * until the reader answers. `nameOf` gives the text of a term or a citation that has no text of its own.
 */
export function passagesOf(
  { tree }: Pick<LessonIR, "tree">,
  nameOf: (mention: Pick<Mention, "element" | "id">) => string,
): readonly Passage[] {
  const passages: Open[] = [];
  let section: string | null = null;
  let folds = 0;
  const open = (part: Part, text = ""): Open => {
    const passage: Open = {
      section,
      part,
      text,
      terms: [],
      claims: [],
      ...(folds > 0 && { isFolded: true }),
    };
    passages.push(passage);
    return passage;
  };

  const walk = (node: TreeNode, to: Open): void => {
    const inside = (passage: Open) => {
      if ("children" in node) for (const child of node.children) walk(child, passage);
    };
    switch (node.type) {
      case "heading": {
        const id = idOf(node);
        if (id === undefined || node.depth > 3) return inside(open(to.part));
        section = id;
        return;
      }
      case "text":
      case "inlineCode":
        to.text += node.value;
        return;
      case "break":
        to.text += " ";
        return;
      case "inlineMath":
      case "math":
        to.text += gap + (node.value.includes("\\") ? "…" : node.value) + gap;
        return;
      case "code": {
        const id = idOf(node);
        if (id !== undefined) open({ kind: "cell", id }, node.value);
        return;
      }
      case "tableCell":
        if (to.text !== "" && node.children.length > 0) to.text += `${gap} · `;
        return inside(to);
      case "paragraph":
      case "tableRow":
        return inside(open(to.part));
      case "mdxJsxTextElement":
      case "mdxJsxFlowElement": {
        const { name } = node;
        const attribute = (wanted: string) => {
          const found = node.attributes.find((one) => one.type === "mdxJsxAttribute" && one.name === wanted);
          const parts = found && labelOf(found)?.parts;
          if (parts)
            return parts.map(({ kind, text }) => (kind === "formula" ? gap + text + gap : text)).join("");
          return typeof found?.value === "string" ? found.value : null;
        };
        const id = attribute("id") ?? "";
        if (name === "Quiz" || name === "Predict" || name === "svg") return;
        if (name === "Term") to.terms.push(id);
        if (name === "Cite" || (name === "Term" && node.children.length === 0)) {
          const text = nameOf({ element: name, id });
          const sharesParentheses = attribute("form") !== null;
          to.text += name === "Term" ? text : gap + (sharesParentheses ? text.slice(1, -1) : text) + gap;
          return;
        }
        const part: Part = name === "Exercise" ? { kind: "exercise", id } : to.part;
        for (const each of shown) {
          const text = attribute(each);
          if (text !== null) open(part, text);
        }
        if (name === "Claim") {
          to.claims.push(id);
          inside(to);
          to.text += gap; // the link to the checks
          return;
        }
        const has = (attribute: string) =>
          node.attributes.some((one) => "name" in one && one.name === attribute);
        if (has("hidden")) return;
        const isOpen = has("open");
        if (name === "Question" || name === "Outcome" || (name === "details" && !isOpen))
          return walkFolded(node.children, part);
        // The text of a side note or a box is separate from the text around it.
        return inside(name === "Sidenote" || node.type === "mdxJsxFlowElement" ? open(part) : to);
      }
      default:
        inside(to);
    }
  };
  const walkFolded = (children: readonly TreeNode[], part: Part): void => {
    const summary = children.find((child) => "name" in child && child.name === "summary");
    if (summary) walk(summary, open(part));
    folds++;
    const answer = open(part);
    for (const child of children) if (child !== summary) walk(child, answer);
    folds--;
  };
  walk(tree!, open(null));
  return passages
    .map((passage) => ({ ...passage, text: tidy(passage) }))
    .filter(({ text }) => text.replaceAll(gap, "").trim() !== "");
}

/** The text with single spaces, as browsers show it. Code keeps its lines. */
const tidy = ({ part, text }: Open) => (part?.kind === "cell" ? text : text.replace(/\s+/g, " ").trim());
