/** Elements of a lesson's text that the page could not show, or would show without a part of them. */
import { visit } from "unist-util-visit";
import { importedNames } from "../components/read-imports.ts";
import { allElements, isBlock, isHtmlElement, isVoid } from "../text/element-names.ts";
import { isElement, type MdxElement } from "../text/elements.ts";
import type { LessonProblem } from "../model/ir.ts";
import { didYouMean, misspelled, suggest } from "../diagnostics/nearest.ts";
import type { Tree, TreeNode } from "../model/tree.ts";

type Rule = {
  readonly attributes: readonly string[];
  /** An attribute that the element needs, with an example. `id` has a check of its own. */
  readonly needs?: readonly [string, string];
  readonly isEmpty?: true;
  /** Whether it can be inside a line of text. */
  readonly isInline?: true;
};

/** The elements that no other reader checks. */
export const rules: Readonly<Record<string, Rule>> = {
  Cite: { attributes: ["id", "at", "inText"], isEmpty: true, isInline: true },
  Term: { attributes: ["id"], isInline: true },
  Claim: { attributes: ["id"], isInline: true },
  Sidenote: { attributes: [], isInline: true },
  Misconception: { attributes: ["wrong"], needs: ["wrong", "the false belief"] },
  Question: { attributes: ["ask"], needs: ["ask", "the question"] },
  Experiment: { attributes: ["ask"], needs: ["ask", "the question"] },
  Finding: { attributes: [] },
  Outcome: { attributes: ["of"], needs: ["of", "the id of the cell with the prediction or the game"] },
  Takeaways: { attributes: ["ends"] },
  Figure: { attributes: ["caption"], needs: ["caption", "what the figure shows"] },
};

/** The policy of the site blocks them, or they would do nothing in a page without scripts of its own. */
const blocked = ["script", "embed", "object", "style", "link", "form"];

type Report = (message: string, hint: string, at?: Placed) => void;
type Placed = { readonly position?: TreeNode["position"] };

export function elementProblems(tree: Tree, file: string): LessonProblem[] {
  const problems: LessonProblem[] = [];
  const imported = importedNames(tree);
  const inDrawings = new Set<TreeNode>();
  visit(tree, (node, _, parent) => {
    if ("name" in node && node.name === "svg") visit(node, (inner) => void inDrawings.add(inner));
    if (!isElement(node)) return;
    const report: Report = (message, hint, at = node) => {
      const { line, column } = (at.position ?? node.position)!.start;
      problems.push({ file, line, column, message, hint });
    };
    const { name } = node;
    if (name === null || imported.includes(name)) return;
    if (Object.hasOwn(rules, name)) checkOwn(node, rules[name]!, parent, report);
    else if (!allElements.includes(name))
      checkHtml(node, name, { isInDrawing: inDrawings.has(node), parent }, report);
  });
  return problems;
}

const isBlank = (node: TreeNode) => node.type === "text" && node.value.trim() === "";

/** Whether an element is in a paragraph with other text. The page has no paragraph around an element that is alone in it. */
const isInText = (node: MdxElement, parent: TreeNode | undefined): boolean =>
  (parent?.type === "paragraph" && parent.children.some((other) => other !== node && !isBlank(other))) ||
  (parent !== undefined && "name" in parent && parent.name === "p");

function checkOwn(node: MdxElement, rule: Rule, parent: TreeNode | undefined, report: Report): void {
  const name = node.name!;
  const given = node.attributes.flatMap((one) => (one.type === "mdxJsxAttribute" ? [one] : []));
  // Another check reports an element without its id, which was probably meant then.
  const hasId = !rule.attributes.includes("id") || given.some((one) => one.name === "id");
  const unknown = given.filter((one) => hasId && !rule.attributes.includes(one.name));
  for (const one of unknown) {
    const hint =
      rule.attributes.length > 1
        ? suggest(one.name, rule.attributes)
        : rule.attributes.length === 1
          ? `Its only attribute is \`${rule.attributes[0]}\`.`
          : "Remove it: this element has no attributes.";
    report(`\`${name}\` has no attribute \`${one.name}\``, hint, one);
  }
  const [needed, meaning] = rule.needs ?? [];
  if (needed !== undefined && node.attributes.every(({ type }) => type === "mdxJsxAttribute")) {
    const found = given.find((one) => one.name === needed);
    const isEmpty =
      found !== undefined &&
      (typeof found.value !== "object" || found.value === null) &&
      !found.value?.trim();
    const names = unknown.map((one) => one.name);
    if (isEmpty || (found === undefined && misspelled(names, [needed]).length === 0 && names.length !== 1))
      report(`\`${name}\` has no \`${needed}\``, `Write \`${needed}="..."\`, ${meaning}.`, found);
  }
  const hasContent = node.children.some((child) => !isBlank(child));
  if (rule.isEmpty && hasContent) report(`\`${name}\` cannot have any content`, "Close its tag with `/>`.");
  if (!rule.isEmpty && !hasContent && name !== "Term")
    report(`\`${name}\` has no content`, `Write it between \`<${name}>\` and \`</${name}>\`.`);
  if (!rule.isInline && isInText(node, parent))
    report(`\`${name}\` cannot be inside a line of text`, "Put a blank line before it and after it.");
  const [first] = node.children;
  if (!rule.isInline && first?.type === "text" && /^\s*(?:[-*+]|\d+[.)])\s/.test(first.value))
    report(
      "a list cannot begin on the line of a tag",
      `Put a blank line after \`<${name}>\` and before \`</${name}>\`.`,
      first,
    );
}

function checkHtml(
  node: MdxElement,
  name: string,
  { isInDrawing, parent }: { readonly isInDrawing: boolean; readonly parent: TreeNode | undefined },
  report: Report,
): void {
  if (/^[A-Z]/.test(name) || name.includes(".")) return; // another check reports unknown elements
  const meant = allElements.find((own) => own.toLowerCase() === name.toLowerCase());
  const given = node.attributes.flatMap((one) => (one.type === "mdxJsxAttribute" ? [one] : []));
  const has = (attribute: string) => given.some((one) => one.name === attribute);
  if (!isInDrawing && meant !== undefined && (!isHtmlElement(name) || has("id") || has("caption"))) {
    report(`there is no element \`${name}\``, `Write \`<${meant}\`, with a capital letter.`);
    return;
  }
  if (!isHtmlElement(name) && !isInDrawing) {
    const hint = `${didYouMean(name, allElements)}If this is text, write \`\\<\` for the angle bracket.`;
    report(`there is no element \`${name}\``, hint);
    return;
  }
  if (!isInDrawing && blocked.includes(name)) {
    report(
      `a lesson cannot contain \`<${name}>\``,
      "Remove it. For a film or another page, write a link: `[text](https://...)`.",
    );
    return;
  }
  if (isInDrawing && name === "img") {
    report("a drawing cannot contain `<img>`", "Move the picture out of the `<svg>`.");
    return;
  }
  if (!isInDrawing && isBlock(name) && isInText(node, parent)) {
    report(`\`${name}\` cannot be inside a line of text`, "Put a blank line before it and after it.");
    return;
  }
  if (isVoid(name) && node.children.length > 0)
    report(`\`${name}\` cannot have any content`, `Write \`<${name} />\`.`);
  for (const one of given) {
    if (one.name === "style" && typeof one.value === "string") {
      const [property = "color", value = "red"] = one.value.split(/[:;]/).map((part) => part.trim());
      const camel = property.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
      report("MDX needs an object for `style`, not text", `Write \`style={{ ${camel}: "${value}" }}\`.`, one);
    }
    if (/^on[a-z]/i.test(one.name))
      report("an element of a lesson cannot run code", "Remove this attribute, and write a cell.", one);
  }
}
