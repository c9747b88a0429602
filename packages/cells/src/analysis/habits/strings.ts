/** Strings that were meant to contain values. */
import { getName } from "../syntax.ts";
import { createCertainHint, createLikelyHint, getParent, type Rule } from "./tree.ts";

const placeholders = /\{(([a-z_]\w*)[\w.()[\]]*)\}/gi;

const checkUnfilledPlaceholder: Rule = (node, tree) => {
  const isTemplate = node.type === "TemplateElement";
  if (!isTemplate && node.type !== "Literal") return null;
  if (getParent(getParent(node))?.type === "TaggedTemplateExpression") return null;
  const text: unknown = isTemplate ? Object(node["value"]).raw : node["value"];
  if (typeof text !== "string") return null;
  const found = [...text.matchAll(placeholders)].find(
    ({ 2: name, index }) =>
      text[index - 1] === "$" || tree.named(name!).some((use) => tree.findDeclaration(use) === use),
  );
  if (found === undefined) return null;
  const { 1: code, 2: name, index } = found;
  const variable = tree.findDeclaration(node, name);
  // Formulas have braces too, as in `\frac{n}{k}` and `2^{n}`.
  const mayBeFormula = /\\|[\w}^]$/.test(text.slice(0, index));
  const createHint =
    variable !== null && tree.nodes.includes(variable) && !mayBeFormula
      ? createCertainHint
      : createLikelyHint;
  if (text[index - 1] === "$" && !isTemplate)
    return createHint(
      `\`\${${code}}\` gives the value only between backticks. Use them instead of quotation marks.`,
    );
  return createHint(
    `This text contains the letters \`{${code}}\`, and not the value. Write \`\${${code}}\`${isTemplate ? "" : ", and put backticks around the text instead of quotation marks"}.`,
  );
};

const checkPrefixedTemplate: Rule = (node, tree) =>
  getName(node) === "f" &&
  getParent(node)!["tag"] === node &&
  tree.findDeclaration(node) === null &&
  createCertainHint("Backticks need no `f` before them. Write `${value}` between them.");

export const stringRules = [checkUnfilledPlaceholder, checkPrefixedTemplate];
