import { visit } from "unist-util-visit";
import { startOf } from "../diagnostics/problem.ts";
import { isElement, type MdxElement, readElement } from "../text/elements.ts";
import type { LessonIR, LessonProblem, Position } from "../model/ir.ts";
import { idOf, textOf } from "../text/tree.ts";
import type { Tree, TreeNode } from "../model/tree.ts";
import { readIn, sourceIn } from "./data-reads.ts";
import { elementComplaint, moduleOf, takeDefinitions } from "./definitions.ts";
import { markOf, setMark, valueElement } from "./marks.ts";
import { readImports } from "./read-imports.ts";
import type { ComponentUse, DataRead, LessonComponents, Outline } from "../model/components.ts";

type Attribute = MdxElement["attributes"][number];
type Braces = Extract<TreeNode, { type: "mdxFlowExpression" | "mdxTextExpression" }>;

/** The components that a lesson imports or defines, and the data that its text reads; null if it has neither. Marks the tree. */
export function readComponents(
  tree: Tree,
  file: string,
  lesson: Pick<LessonIR, "inputs" | "cells">,
): { readonly components: LessonComponents | null; readonly problems: readonly LessonProblem[] } {
  const { imports, problems } = readImports(tree, file);
  const imported = imports.flatMap((each) => each.names.map(({ local }) => local));
  const defined = takeDefinitions(tree, file);
  problems.push(...defined.problems);
  const reads: DataRead[] = [];
  const pieces = [...defined.pieces];
  const fromModule = new Set<string>();
  const used = new Set<string>();

  function report(position: Position, words: Pick<LessonProblem, "message" | "hint"> | null): void {
    if (words !== null) problems.push({ file, ...position, ...words });
  }

  function outline(node: TreeNode, isInline: boolean): readonly Outline[] {
    if (node.type === "mdxFlowExpression" || node.type === "mdxTextExpression")
      return readBraces(node, isInline);
    if (!("children" in node)) return [textOf(node)];
    // MDX writes no paragraph around elements that are alone in it.
    if (node.type === "paragraph" && node.children.every((child) => isElement(child) || isBlank(child)))
      return node.children.filter(isElement).flatMap((child) => outline(child, isInline));
    const isParagraph = node.type === "paragraph";
    const children = node.children.flatMap((child) => outline(child, isInline || isParagraph));
    if (node.type === "heading") refuseValues(node);
    if (isElement(node)) {
      if (node.name === "Quiz" || node.name === "Predict") refuseBraces(node);
      const root = node.name?.split(".")[0] ?? "";
      if (defined.components.has(root) || imported.includes(node.name ?? ""))
        return [{ ...readUse(node, isInline), isInline, children }];
      if (imported.includes(root))
        report(startOf(node), {
          message: "the name of a component cannot contain a dot",
          hint: "Export this part under a name of its own, and import that.",
        });
    }
    return [{ tag: isParagraph ? "p" : node.type === "list" ? "ul" : "span", children }];
  }

  /** The page takes the text of a question from elsewhere, as HTML. */
  function refuseBraces(question: MdxElement): void {
    visit(question, (node) => {
      if (isElement(node) || markOf(node) === undefined) return;
      const message = "a question cannot show data or a component in braces";
      report(startOf(node), { message, hint: "Move this before the question." });
    });
  }

  /** The anchor of a heading and the table of contents cannot follow a value. */
  function refuseValues(heading: TreeNode): void {
    visit(heading, (node) => {
      if (markOf(node)?.name !== valueElement) return;
      const message = "a heading cannot show the value of an input or a cell";
      report(startOf(node), { message, hint: "Move this into a sentence below it." });
    });
  }

  /** Null if the code reads no data. The list is empty after a mistake. */
  function readsOf(program: unknown, attribute: string | null, position: Position): DataRead[] | null {
    const from = sourceIn(program, defined.declared);
    if (from === undefined) return null;
    const found = readIn(program, from, lesson);
    if ("message" in found) {
      report(position, found);
      return [];
    }
    reads.push({ ...found, attribute, position });
    return reads.slice(-1);
  }

  /** Adds a component to the module that stands for one place in the text, and returns its name. */
  function addComponent(stem: string, jsx: string, position: Position): string {
    const name = `${stem}$${pieces.length}`;
    pieces.push({ code: `export const ${name} = ($props) => ${jsx};`, position });
    return name;
  }

  function readBraces(node: Braces, isInline: boolean): readonly Outline[] {
    const program = node.data?.estree;
    const position = startOf(node);
    const own = readsOf(program, null, position);
    if (own !== null) {
      setMark(node, { name: valueElement, attributes: [], reads: own, isInline: true });
      return [""];
    }
    if (!defined.needsBundle(program)) return [""];
    report(position, elementComplaint(program, defined.isKnown));
    const name = addComponent("_Code", `<>{${node.value}}</>`, position);
    fromModule.add(name);
    setMark(node, { name, attributes: [], reads: [], isInline });
    return [{ name, props: {}, isInline, children: [], position }];
  }

  function readUse(node: MdxElement, isInline: boolean) {
    const position = startOf(node);
    const isDefined = !imported.includes(node.name!);
    const own: DataRead[] = [];
    const computed: string[] = [];
    const attributes: Attribute[] = [];
    for (const attribute of node.attributes) {
      const at = startOf(attribute.position ? attribute : node);
      if ("name" in attribute && attribute.name === "ref")
        report(at, { message: "React reserves the attribute `ref`", hint: "Give it another name." });
      const braces = "name" in attribute ? attribute.value : attribute;
      const program = typeof braces === "object" ? braces?.data?.estree : null;
      const found = "name" in attribute ? readsOf(program, attribute.name, at) : null;
      if (found !== null) own.push(...found);
      else if (isDefined && readLiterals(node, [attribute]).problems.length > 0) {
        report(at, elementComplaint(program, defined.isKnown));
        computed.push(`${"name" in attribute ? `${attribute.name}=` : ""}{${Object(braces).value}}`);
      } else attributes.push(attribute);
    }
    const { values, problems: inLiterals } = readLiterals(node, attributes);
    problems.push(...inLiterals);
    if (own.some(({ from }) => from === "cells")) report(position, contentComplaint(node));
    const name =
      computed.length > 0 || node.name!.includes(".")
        ? addComponent(
            node.name!.replaceAll(".", "_"),
            `<${node.name} ${computed.join(" ")} {...$props} />`,
            position,
          )
        : node.name!;
    if (isDefined) fromModule.add(name);
    else used.add(name);
    setMark(node, { name, attributes, reads: own, isInline });
    return { name, props: values, ...(own.length > 0 && { reads: own }), position };
  }

  const readLiterals = (node: MdxElement, attributes: Attribute[]) =>
    readElement({ ...node, attributes }, file, { allowsObjects: true });

  const uses = usesIn(outline(tree, false));
  if (imports.length + uses.length + reads.length === 0) return { components: null, problems };
  const definitions = fromModule.size > 0 && {
    definitions: { code: moduleOf(pieces), names: [...fromModule], position: defined.position! },
  };
  // The bundler drops the other names, such as those that only omitted notes have used.
  const needed = imports.map((each) => ({
    ...each,
    names: each.names.filter(({ local }) => used.has(local)),
  }));
  return {
    components: { imports: needed, uses, ...definitions, ...(reads.length > 0 && { reads }) },
    problems,
  };
}

/** The page covers or fades a drawing as a whole, and readers must still reach everything that they work with. */
function contentComplaint(element: MdxElement) {
  let hasWork = false;
  visit(element, (node) => {
    if (node.type === "code") hasWork ||= idOf(node) !== undefined;
    if (isElement(node)) hasWork ||= /^(?:Quiz|Predict|Exercise|Drill)$/.test(node.name ?? "");
  });
  if (!hasWork) return null;
  return {
    message: `\`${element.name}\` reads a cell, so it cannot contain a cell, a question or an exercise`,
    hint: "Move them out of its tags.",
  };
}

const isBlank = (node: TreeNode) => node.type === "text" && node.value.trim() === "";

/** The outermost components. */
const usesIn = (parts: readonly Outline[]): readonly ComponentUse[] =>
  parts.flatMap((part) => (typeof part === "string" ? [] : "tag" in part ? usesIn(part.children) : [part]));
