/** Operators that look inside a list in Python, but not in TypeScript. */
import { getChild, getChildren, getName, type Node } from "../syntax.ts";
import { inferKind } from "./kinds.ts";
import { getLastName, findMentions, getAssignedValue } from "./mentions.ts";
import {
  getAncestors,
  createCertainHint,
  getFieldName,
  isFunction,
  createLikelyHint,
  getMethodName,
  collectNodes,
  getOperator,
  getParent,
  getDescendant,
  type Rule,
  findUses,
} from "./tree.ts";

const getOperands = (node: Node) => [getChild(node, "left")!, getChild(node, "right")!];

const isUsedAsIndex = (use: Node): boolean => {
  const parent = getParent(use)!;
  return (
    parent["property"] === use ||
    parent.type === "UnaryExpression" ||
    /^(Number|parseInt)$/.test(getName(getChild(parent, "callee")))
  );
};

/** A key is a string, so code that reads any other field of it expects an item. */
function isUsedAsItem(use: Node): boolean {
  const access = getParent(use)!;
  if (access["object"] !== use) return false;
  const field: unknown = getFieldName(access) || getChild(access, "property")!["value"];
  return typeof field === "string" && /^\D/.test(field) && !(field in String.prototype);
}

const checkLoopOverIndices: Rule = (node, tree) => {
  if (node.type !== "ForInStatement") return null;
  const variable = getDescendant(getChildren(getChild(node, "left")!, "declarations")[0] ?? null, "id");
  const uses = variable && findUses(variable, tree);
  if (inferKind(getChild(node, "right"), tree) !== "array")
    return (
      uses?.some(isUsedAsItem) === true &&
      createCertainHint(
        "`for … in` gives indices or keys, not items. For the items of an array, write `for (const item of list)`.",
      )
    );
  if (uses !== null && (uses.length === 0 || uses.some(isUsedAsIndex))) return null;
  return createCertainHint(
    '`for … in` gives the indices of an array: "0", "1" and so on. For its items, write `for (const item of list)`.',
  );
};

/** An imported type is not in the tree, so only its use reveals an array. */
function isUsedAsArray(mention: Node): boolean {
  const parent = getParent(mention)!;
  if (parent.type === "SpreadElement") return getParent(parent)!.type === "ArrayExpression";
  return (
    /^(push|concat|includes|filter|length)$/.test(getFieldName(parent)) ||
    getAssignedValue(mention)?.type === "ArrayExpression"
  );
}

const checkMembership: Rule = (node, tree) => {
  if (getOperator(node) !== "in") return null;
  const item = getChild(node, "left")!;
  const collection = getChild(node, "right")!;
  const mentions = findMentions(collection, tree);
  if (
    mentions.some((mention) =>
      /^(Set|Map)$/.test(getName(getDescendant(getAssignedValue(mention), "callee"))),
    )
  )
    return createLikelyHint("`in` does not look inside a `Set` or a `Map`. Write `collection.has(item)`.");
  const message =
    "`in` asks whether an array has this index. To look for an item, write `list.includes(item)`.";
  const isArray = inferKind(collection, tree) === "array";
  const mayBeIndex = inferKind(item, tree) === "number" || /^(i|j|index)$/.test(getName(item));
  if (isArray && !mayBeIndex) return createCertainHint(message);
  const isIndex = mentions
    .map(getParent)
    .some(
      (access) => access!["computed"] && getLastName(getDescendant(access, "property")) === getLastName(item),
    );
  const isRecord = mentions.some((mention) => getAssignedValue(mention)?.type === "ObjectExpression");
  const seemsArray = isArray || (!isRecord && mentions.some(isUsedAsArray));
  return seemsArray && !isIndex && createLikelyHint(message);
};

const checkOrdering: Rule = (node, tree) => {
  const operator = getOperator(node);
  if (!/^[<>]=?$/.test(operator)) return null;
  const sides = getOperands(node);
  const kinds = sides.map((side) => inferKind(side, tree));
  if (!kinds.includes("array")) return null;
  if (kinds.every((kind) => kind === "array") || sides.some(({ type }) => type === "ArrayExpression"))
    return createCertainHint(
      `\`${operator}\` compares arrays as text, so \`[1, 10]\` comes before \`[1, 9]\`. Compare their items one by one.`,
    );
  return createLikelyHint(
    `\`${operator}\` turns an array into text. Compare its \`length\` or one of its items.`,
  );
};

const checkComparison: Rule = (node, tree) => {
  if (!/^[!=]==?$/.test(getOperator(node))) return null;
  const sides = getOperands(node);
  const begins = `\`${getOperator(node)}\` compares the identity of`;
  if (sides.some(({ type }) => type === "ObjectExpression"))
    return createCertainHint(`${begins} objects, not their contents. Compare their fields one by one.`);
  if (sides.some((side) => side.type === "ArrayExpression" && getChildren(side, "elements").length === 0))
    return createCertainHint(`${begins} arrays, so nothing equals \`[]\`. Write \`list.length === 0\`.`);
  const arrays = sides.filter((side) => inferKind(side, tree) === "array");
  const message = `${begins} arrays, not their items. Write \`a.length === b.length && a.every((item, i) => item === b[i])\`.`;
  if (arrays.some(({ type }) => type === "ArrayExpression" || type === "CallExpression"))
    return createCertainHint(message);
  return arrays.length === 2 && !isShortcut(node) && createLikelyHint(message);
};

/** Comparing identities first is right if the same function goes on to look at the items. */
const isShortcut = (node: Node): boolean =>
  collectNodes(getAncestors(node).find(isFunction) ?? node).some(
    (other) =>
      /^(For|While)/.test(other.type) || /^(every|some|join|stringify|findIndex)$/.test(getMethodName(other)),
  );

const checkNegativeIndex: Rule = (node, tree) => {
  const index = node.type === "MemberExpression" ? getChild(node, "property") : null;
  if (getOperator(index) !== "-" || getDescendant(index, "argument")?.type !== "Literal") return null;
  const written = `-${String(getDescendant(index, "argument")!["value"])}`;
  const createHint =
    inferKind(getChild(node, "object"), tree) === null ? createLikelyHint : createCertainHint;
  return createHint(
    `A negative index does not count from the end: \`list[${written}]\` is \`undefined\`. Write \`list.at(${written})\`.`,
  );
};

const checkArithmetic: Rule = (node, tree) => {
  if (!/^(\+=?|\*)$/.test(getOperator(node)) || node.type === "UnaryExpression") return null;
  const [left, right] = getOperands(node).map((side) => inferKind(side, tree));
  if (left !== "array") return null;
  if (getOperator(node) === "*")
    return createCertainHint("`*` does not repeat an array. Write `new Array(count).fill(item)`.");
  return (
    right === "array" && createCertainHint("`+` turns arrays into text. To join them, write `[...a, ...b]`.")
  );
};

const checkEmptiness: Rule = (node, tree) => {
  const tested = getChild(node, getOperator(node) === "!" ? "argument" : "test");
  // In `!list || list.length === 0`, the first test is only cautious.
  const isGuard =
    getParent(node)?.type === "LogicalExpression" &&
    collectNodes(getParent(node)!).some((part) => getName(part) === "length");
  return (
    inferKind(tested, tree) === "array" &&
    !isGuard &&
    createLikelyHint("An empty array counts as true. Test `list.length === 0` or `list.length > 0`.")
  );
};

const checkSortAsText: Rule = (node, tree) => {
  if (!/^(sort|toSorted)$/.test(getMethodName(node)) || getChildren(node, "arguments").length > 0)
    return null;
  const list = getDescendant(node, "callee", "object")!;
  const copied = getDescendant(getChildren(list, "elements")[0] ?? null, "argument");
  const type = getDescendant(tree.findDeclaration(copied ?? list), "typeAnnotation", "typeAnnotation");
  const item = getDescendant(type, "elementType") ?? getDescendant(type, "typeAnnotation", "elementType");
  return (
    inferKind(item, tree) === "number" &&
    createLikelyHint(
      "Without an argument, numbers are sorted as text, so 10 comes before 9. Write `list.toSorted((a, b) => a - b)`.",
    )
  );
};

export const collectionRules = [
  checkLoopOverIndices,
  checkMembership,
  checkOrdering,
  checkComparison,
  checkNegativeIndex,
  checkArithmetic,
  checkEmptiness,
  checkSortAsText,
];
