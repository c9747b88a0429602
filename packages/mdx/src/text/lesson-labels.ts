/** Typesets the captions, titles and labels of a lesson. Each keeps a plain text, which everything but the page uses. */
import { labelParts } from "@lightcone/base";
import { visit } from "unist-util-visit";
import { asWarning, inFileOrder, startOf } from "../diagnostics/problem.ts";
import { isElement, type MdxElement, readElement } from "./elements.ts";
import type { LessonInput, LessonIR, LessonProblem, Position } from "../model/ir.ts";
import { type Label, readLabel } from "./labels.ts";
import { optionsWith } from "./notation.ts";
import type { Tree } from "../model/tree.ts";

type Attribute = Extract<MdxElement["attributes"][number], { type: "mdxJsxAttribute" }>;

/** The attribute of each element that the page takes from the tree. */
const shownAttributes = new Map([
  ["Question", "ask"],
  ["Experiment", "ask"],
  ["Misconception", "wrong"],
  ["Figure", "caption"],
  ["Cite", "at"],
]);

/** The attributes that the page takes from other parts of the `LessonIR`. */
const isTakenOut = (element: string, attribute: string) =>
  /^(?:Exercise|Drill|Slider|Choice|Toggle|SeedStepper|Editors|Quiz|Predict)$/.test(element) &&
  /^(?:title|label|unit)$/.test(attribute);

/** Changes the tree of the lesson too. A broken formula is only a warning, because the page shows it as text. */
export function withLabels(lesson: LessonIR): LessonIR {
  const { file, notation } = lesson;
  const options = optionsWith(notation?.macros, lesson.format);
  const read = (written: string) => readLabel(written, options, notation?.labels);
  const warnings: LessonProblem[] = [];
  const warn = (place: Position, message: string, hint: string) =>
    warnings.push(asWarning({ file, ...place, message, hint }));
  const check = (written: string, name: string, place: Position) => {
    const label = read(written);
    for (const { offset, reason } of label.mistakes) {
      const below = written.slice(0, offset).split("\n").length - 1;
      warn(
        below === 0 ? place : { ...place, line: place.line + below, column: 1 },
        `KaTeX cannot typeset a formula in \`${name}\`, so the page shows it as text: ${reason}`,
        "Correct it. If the dollar sign does not begin a formula, write `\\$`.",
      );
    }
    return label;
  };

  for (const { title, position } of lesson.cells)
    if (title !== null) check(title, "title", { line: position.line - 1, column: 1 });
  for (const { element, attribute, written } of attributesIn(lesson.tree!)) {
    const isShown = shownAttributes.get(element) === attribute.name;
    if (typeof written === "string" && (isShown || isTakenOut(element, attribute.name))) {
      const label = check(written, attribute.name, startOf(attribute));
      if (isShown && label.html !== undefined) attribute.value = valueOf(label);
    }
    const isList =
      element === "Choice" && /^option(?:s|Labels)$/.test(attribute.name) && Array.isArray(written);
    if (isList && written.some((option) => labelParts(String(option)).some(({ kind }) => kind === "formula")))
      warn(
        startOf(attribute),
        "the options of `Choice` cannot show formulas",
        "Write characters such as `Δ` or `≤`.",
      );
  }

  const withTitle = <Part extends { readonly title: string | null }>(part: Part): Part => {
    const { text, html } = read(part.title ?? "");
    return html === undefined ? part : { ...part, title: text, titleHtml: html };
  };
  const withUnit = <Part extends { readonly unit: string | null }>(part: Part): Part =>
    part.unit === null ? part : { ...part, unit: read(part.unit).text };
  const withLabel = (input: LessonInput): LessonInput => {
    const { text, html } = read(input.label);
    const labeled = html === undefined ? input : { ...input, label: text, labelHtml: html };
    return labeled.kind === "slider" ? withUnit(labeled) : labeled;
  };
  return {
    ...lesson,
    cells: lesson.cells.map(withTitle),
    exercises: lesson.exercises.map(withTitle),
    ...(lesson.drills && { drills: lesson.drills.map(withTitle) }),
    inputs: lesson.inputs.map(withLabel),
    questions: lesson.questions.map((one) => ({ ...one, range: one.range && withUnit(one.range) })),
    ...(warnings.length > 0 && { warnings: inFileOrder([...(lesson.warnings ?? []), ...warnings]) }),
  };
}

function attributesIn(tree: Tree) {
  const found: { element: string; attribute: Attribute; written: unknown }[] = [];
  visit(tree, (node) => {
    if (!isElement(node)) return;
    if (!/^[A-Z]/.test(node.name ?? "") || node.position === undefined) return;
    const { values } = readElement(node, "");
    for (const attribute of node.attributes)
      if (attribute.type === "mdxJsxAttribute")
        found.push({ element: node.name!, attribute, written: values[attribute.name] });
  });
  return found;
}

/** The expression `<span dangerouslySetInnerHTML={{ __html }} />`. It also keeps the label, for `labelOf`. */
function valueOf(label: Label): Attribute["value"] {
  const name = (text: string) => ({ type: "JSXIdentifier", name: text });
  const property = {
    type: "Property",
    kind: "init",
    key: { type: "Identifier", name: "__html" },
    value: { type: "Literal", value: label.html },
  };
  const html = {
    type: "JSXExpressionContainer",
    expression: { type: "ObjectExpression", properties: [property] },
  };
  const attributes = [{ type: "JSXAttribute", name: name("dangerouslySetInnerHTML"), value: html }];
  const openingElement = { type: "JSXOpeningElement", name: name("span"), attributes, selfClosing: true };
  const expression = { type: "JSXElement", openingElement, closingElement: null, children: [] };
  const estree = {
    type: "Program",
    sourceType: "module",
    body: [{ type: "ExpressionStatement", expression }],
  };
  return { type: "mdxJsxAttributeValueExpression", value: "", data: { estree, label } as never };
}

/** The label that `withLabels` has put in place of an attribute's text; undefined for any other attribute. */
export const labelOf = ({ value }: MdxElement["attributes"][number]): Label | undefined =>
  typeof value === "object" ? (value?.data as { label?: Label } | undefined)?.label : undefined;
