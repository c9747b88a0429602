import { SKIP, visit } from "unist-util-visit";
import { applyMarks } from "../components/marks.ts";
import { removeImports } from "../components/read-imports.ts";
import { readElement } from "../text/elements.ts";
import { isInputElement } from "../text/input-schemas.ts";
import type { LessonIR } from "../model/ir.ts";
import { idOf } from "../text/tree.ts";
import type { Tree, TreeNode } from "../model/tree.ts";

/**
 * A remark plugin that prepares the tree of a lesson for the page. A cell becomes `<Cell id="..."/>`, and a heading gets the anchors
 * that it had before. An input moves into the cell that shows it. An exercise keeps its task, and a question only its place: the page
 * takes the rest from the `LessonIR`.
 */
export function lessonPlugin({ formerAnchors, inputs }: Pick<LessonIR, "formerAnchors" | "inputs">) {
  return (tree: Tree): void => {
    removeImports(tree);
    applyMarks(tree);
    const inputsOf = takeInputs(tree, inputs);
    visit(tree, (node, place, parent) => {
      const id = idOf(node);
      if (node.type === "heading") {
        const former = Object.keys(formerAnchors).filter((anchor) => formerAnchors[anchor] === id);
        node.children.unshift(...former.map(anchorElement));
      }
      if (node.type === "code" && id !== undefined && parent && place !== undefined) {
        const attributes = [{ type: "mdxJsxAttribute" as const, name: "id", value: id }];
        const children = inputsOf.get(id) ?? [];
        parent.children[place] = { type: "mdxJsxFlowElement", name: "Cell", attributes, children };
      }
      if (node.type === "code" && node.lang === "mermaid" && parent && place !== undefined) {
        const attributes = [{ type: "mdxJsxAttribute" as const, name: "source", value: node.value }];
        parent.children[place] = {
          type: "mdxJsxFlowElement",
          name: "MermaidBlock",
          attributes,
          children: [],
        };
      }
      if (node.type === "mdxJsxFlowElement" && /^(?:Exercise|Quiz|Predict)$/.test(node.name ?? "")) {
        node.attributes = node.attributes.filter(
          (one) => one.type === "mdxJsxAttribute" && one.name === "id",
        );
        if (node.name !== "Exercise") node.children = [];
      }
    });
  };
}

type Flow = Extract<TreeNode, { type: "mdxJsxFlowElement" }>;

/** Takes the elements of inputs out of the text, and returns them by the id of the cell that shows them. */
function takeInputs(tree: Tree, inputs: LessonIR["inputs"]): ReadonlyMap<string | null, Flow[]> {
  const found = new Map<string | null, Flow[]>();
  visit(tree, (node) => {
    // The page does not show a cell inside a question, so its inputs stay where they are.
    if (node.type === "mdxJsxFlowElement" && /^(?:Quiz|Predict)$/.test(node.name ?? "")) return SKIP;
    const id = idOf(node);
    if (node.type === "code" && id !== undefined) found.set(id, []);
    return;
  });
  visit(tree, "mdxJsxFlowElement", (node, place, parent) => {
    if (!isInputElement(node.name) || parent === undefined || place === undefined) return;
    const { name } = readElement(node, "").values;
    const moved = found.get(inputs.find((input) => input.name === name)?.cell ?? null);
    if (moved === undefined) return;
    moved.push(node);
    parent.children.splice(place, 1);
    return [SKIP, place];
  });
  return found;
}

/** An empty element that only carries an id. */
const anchorElement = (id: string): Extract<TreeNode, { type: "mdxJsxTextElement" }> => ({
  type: "mdxJsxTextElement",
  name: "span",
  attributes: [{ type: "mdxJsxAttribute", name: "id", value: id }],
  children: [],
});
