import { visit } from "unist-util-visit";
import { sourceIn } from "../components/data-reads.ts";
import { definitionsIn } from "../components/definitions.ts";
import { importedNames, importsFile } from "../components/read-imports.ts";
import { readElsewhere } from "../text/element-names.ts";
import type { LessonProblem, Position } from "../model/ir.ts";
import { namesIn } from "../components/code-names.ts";
import { didYouMean } from "../diagnostics/nearest.ts";
import { standardNames, valueShown, type CodeNode } from "../components/shown-value.ts";
import type { Tree } from "../model/tree.ts";
import { isElement } from "../text/elements.ts";

/**
 * The names in a lesson's text that would stop its page from being rendered: unknown elements, such as `<Note>`, and unknown
 * names in braces, such as `{a, b}`. Both are easily written by accident, and MDX finds them only when the page is rendered.
 */
export function unknownNames(tree: Tree, standard: readonly string[], file: string): LessonProblem[] {
  // `readComponents` checks the code that goes into the bundle, and the code that reads data.
  const definitions = definitionsIn(tree);
  const moved = [...definitions.movedNames];
  const imported = [...importedNames(tree), ...moved.filter((name) => /^[A-Z]/.test(name))];
  const elements = [...standard, ...imported];
  const problems: LessonProblem[] = [];
  const names: { readonly used: readonly string[]; readonly at: Position }[] = [];
  const bound = new Set<string>();
  const element = (name: string, { line, column }: Position) => {
    if (!/^[A-Z]/.test(name) || elements.includes(name) || imported.includes(name.split(".")[0]!)) return;
    const hint = `${didYouMean(name, elements)}If this is text, write \`\\<\` for the angle bracket.`;
    problems.push({ file, line, column, message: `there is no element \`${name}\``, hint });
  };
  visit(tree, (node) => {
    const { line, column } = node.position?.start ?? { line: 1, column: 1 };
    const at = { line, column };
    const read = (program: unknown) => {
      const found = namesIn(program as CodeNode);
      for (const name of found.bound) bound.add(name);
      names.push({ used: found.used, at });
      for (const name of found.elements) element(name, at);
      const inBrowser = found.used.find((name) => moved.includes(name) && !found.bound.includes(name));
      if (inBrowser !== undefined && !imported.includes(inBrowser)) {
        const message = `this element cannot use \`${inBrowser}\`, which needs a component or React`;
        problems.push({ file, ...at, message, hint: "Move the element into a component of your own." });
      }
      const own = [...found.used, ...found.elements].find(
        (name) => /^[A-Z]/.test(name) && imported.includes(name),
      );
      if (own === undefined) return;
      const hint = `Write \`<${own} />\` directly in the text, or move this code into a component.`;
      problems.push({
        file,
        ...at,
        message: `code in a lesson's text cannot use the component \`${own}\``,
        hint,
      });
    };
    if (node.type === "mdxFlowExpression" || node.type === "mdxTextExpression") {
      if (sourceIn(node.data?.estree, definitions.declared) || definitions.needsBundle(node.data?.estree))
        return;
      const [statement] = (node.data?.estree?.body ?? []) as unknown as readonly CodeNode[];
      const shown = node.value.trim() === "" ? "shows nothing" : valueShown(statement);
      if (shown !== null) {
        const message = `MDX reads text in braces as code, and the page ${shown}`;
        problems.push({ file, ...at, message, hint: escape });
      } else read(node.data?.estree);
    }
    const onServer =
      node.type === "mdxjsEsm"
        ? node.data?.estree?.body.filter((part) => !definitions.moved.has(part))
        : undefined;
    if (onServer) read(onServer);
    if (
      node.type === "mdxjsEsm" &&
      node.data?.estree?.body.some(({ type }) => type === "ExportDefaultDeclaration")
    ) {
      const hint = "Remove `export default`: the text itself is what the page shows.";
      problems.push({ file, ...at, message: "this would replace the text of the lesson", hint });
    }
    if (onServer?.some((part) => "source" in part && part.source && !importsFile(part))) {
      const hint =
        "Import a package in a cell or in a component. The path of a component begins with `./` or `../`.";
      problems.push({
        file,
        ...at,
        message: "the text of a lesson can import only components from files of the course",
        hint,
      });
    }
    if (!isElement(node)) return;
    if (node.name !== null) element(node.name, at);
    if ([...readElsewhere, ...imported].some((name) => name === node.name?.split(".")[0])) return;
    for (const attribute of node.attributes) {
      if (attribute.type === "mdxJsxExpressionAttribute") read(attribute.data?.estree);
      else if (typeof attribute.value === "object") read(attribute.value?.data?.estree);
    }
  });
  for (const { used, at } of names) {
    const name = used.find(
      (each) => !bound.has(each) && !moved.includes(each) && !standardNames.includes(each),
    );
    if (name === undefined) continue;
    const message = `MDX reads text in braces as code, and \`${name}\` is not defined`;
    problems.push({
      file,
      ...at,
      message,
      hint: name === "inputs" || name === "cells" ? readingData : escape,
    });
  }
  return problems;
}

const readingData =
  "Only a sentence and an attribute of your own component can read it, as in `{inputs.size}`.";

const escape = "Write `\\{` for a brace in the text, or put the text in backticks.";
