/** Operators that look inside a list in Python, but not in TypeScript. */
import { child, children, nameOf, type Node } from "../syntax.ts";
import { kindOf } from "./kinds.ts";
import { lastNameOf, mentionsOf, valueGivenTo } from "./mentions.ts";
import {
  ancestorsOf,
  certain,
  fieldOf,
  isFunction,
  likely,
  methodOf,
  nodesIn,
  operatorOf,
  parentOf,
  partOf,
  type Rule,
  usesOf,
} from "./tree.ts";

const sidesOf = (node: Node) => [child(node, "left")!, child(node, "right")!];

const isUsedAsIndex = (use: Node): boolean => {
  const parent = parentOf(use)!;
  return (
    parent["property"] === use ||
    parent.type === "UnaryExpression" ||
    /^(Number|parseInt)$/.test(nameOf(child(parent, "callee")))
  );
};

/** A key is a string, so code that reads any other field of it expects an item. */
function isUsedAsItem(use: Node): boolean {
  const access = parentOf(use)!;
  if (access["object"] !== use) return false;
  const field: unknown = fieldOf(access) || child(access, "property")!["value"];
  return typeof field === "string" && /^\D/.test(field) && !(field in String.prototype);
}

const loopOverIndices: Rule = (node, tree) => {
  if (node.type !== "ForInStatement") return null;
  const variable = partOf(children(child(node, "left")!, "declarations")[0] ?? null, "id");
  const uses = variable && usesOf(variable, tree);
  if (kindOf(child(node, "right"), tree) !== "array")
    return (
      uses?.some(isUsedAsItem) === true &&
      certain(
        "`for … in` gives indices or keys, not items. For the items of an array, write `for (const item of list)`.",
      )
    );
  if (uses !== null && (uses.length === 0 || uses.some(isUsedAsIndex))) return null;
  return certain(
    '`for … in` gives the indices of an array: "0", "1" and so on. For its items, write `for (const item of list)`.',
  );
};

/** An imported type is not in the tree, so only its use reveals an array. */
function isUsedAsArray(mention: Node): boolean {
  const parent = parentOf(mention)!;
  if (parent.type === "SpreadElement") return parentOf(parent)!.type === "ArrayExpression";
  return (
    /^(push|concat|includes|filter|length)$/.test(fieldOf(parent)) ||
    valueGivenTo(mention)?.type === "ArrayExpression"
  );
}

const membership: Rule = (node, tree) => {
  if (operatorOf(node) !== "in") return null;
  const item = child(node, "left")!;
  const collection = child(node, "right")!;
  const mentions = mentionsOf(collection, tree);
  if (mentions.some((mention) => /^(Set|Map)$/.test(nameOf(partOf(valueGivenTo(mention), "callee")))))
    return likely("`in` does not look inside a `Set` or a `Map`. Write `collection.has(item)`.");
  const message =
    "`in` asks whether an array has this index. To look for an item, write `list.includes(item)`.";
  const isArray = kindOf(collection, tree) === "array";
  const mayBeIndex = kindOf(item, tree) === "number" || /^(i|j|index)$/.test(nameOf(item));
  if (isArray && !mayBeIndex) return certain(message);
  const isIndex = mentions
    .map(parentOf)
    .some((access) => access!["computed"] && lastNameOf(partOf(access, "property")) === lastNameOf(item));
  const isRecord = mentions.some((mention) => valueGivenTo(mention)?.type === "ObjectExpression");
  const seemsArray = isArray || (!isRecord && mentions.some(isUsedAsArray));
  return seemsArray && !isIndex && likely(message);
};

const ordering: Rule = (node, tree) => {
  const operator = operatorOf(node);
  if (!/^[<>]=?$/.test(operator)) return null;
  const sides = sidesOf(node);
  const kinds = sides.map((side) => kindOf(side, tree));
  if (!kinds.includes("array")) return null;
  if (kinds.every((kind) => kind === "array") || sides.some(({ type }) => type === "ArrayExpression"))
    return certain(
      `\`${operator}\` compares arrays as text, so \`[1, 10]\` comes before \`[1, 9]\`. Compare their items one by one.`,
    );
  return likely(`\`${operator}\` turns an array into text. Compare its \`length\` or one of its items.`);
};

const comparison: Rule = (node, tree) => {
  if (!/^[!=]==?$/.test(operatorOf(node))) return null;
  const sides = sidesOf(node);
  const begins = `\`${operatorOf(node)}\` compares the identity of`;
  if (sides.some(({ type }) => type === "ObjectExpression"))
    return certain(`${begins} objects, not their contents. Compare their fields one by one.`);
  if (sides.some((side) => side.type === "ArrayExpression" && children(side, "elements").length === 0))
    return certain(`${begins} arrays, so nothing equals \`[]\`. Write \`list.length === 0\`.`);
  const arrays = sides.filter((side) => kindOf(side, tree) === "array");
  const message = `${begins} arrays, not their items. Write \`a.length === b.length && a.every((item, i) => item === b[i])\`.`;
  if (arrays.some(({ type }) => type === "ArrayExpression" || type === "CallExpression"))
    return certain(message);
  return arrays.length === 2 && !isShortcut(node) && likely(message);
};

/** Comparing identities first is right if the same function goes on to look at the items. */
const isShortcut = (node: Node): boolean =>
  nodesIn(ancestorsOf(node).find(isFunction) ?? node).some(
    (other) =>
      /^(For|While)/.test(other.type) || /^(every|some|join|stringify|findIndex)$/.test(methodOf(other)),
  );

const negativeIndex: Rule = (node, tree) => {
  const index = node.type === "MemberExpression" ? child(node, "property") : null;
  if (operatorOf(index) !== "-" || partOf(index, "argument")?.type !== "Literal") return null;
  const written = `-${String(partOf(index, "argument")!["value"])}`;
  const remark = kindOf(child(node, "object"), tree) === null ? likely : certain;
  return remark(
    `A negative index does not count from the end: \`list[${written}]\` is \`undefined\`. Write \`list.at(${written})\`.`,
  );
};

const arithmetic: Rule = (node, tree) => {
  if (!/^(\+=?|\*)$/.test(operatorOf(node)) || node.type === "UnaryExpression") return null;
  const [left, right] = sidesOf(node).map((side) => kindOf(side, tree));
  if (left !== "array") return null;
  if (operatorOf(node) === "*")
    return certain("`*` does not repeat an array. Write `new Array(count).fill(item)`.");
  return right === "array" && certain("`+` turns arrays into text. To join them, write `[...a, ...b]`.");
};

const emptiness: Rule = (node, tree) => {
  const tested = child(node, operatorOf(node) === "!" ? "argument" : "test");
  // In `!list || list.length === 0`, the first test is only cautious.
  const isGuard =
    parentOf(node)?.type === "LogicalExpression" &&
    nodesIn(parentOf(node)!).some((part) => nameOf(part) === "length");
  return (
    kindOf(tested, tree) === "array" &&
    !isGuard &&
    likely("An empty array counts as true. Test `list.length === 0` or `list.length > 0`.")
  );
};

const sortedAsText: Rule = (node, tree) => {
  if (!/^(sort|toSorted)$/.test(methodOf(node)) || children(node, "arguments").length > 0) return null;
  const list = partOf(node, "callee", "object")!;
  const copied = partOf(children(list, "elements")[0] ?? null, "argument");
  const type = partOf(tree.declarationOf(copied ?? list), "typeAnnotation", "typeAnnotation");
  const item = partOf(type, "elementType") ?? partOf(type, "typeAnnotation", "elementType");
  return (
    kindOf(item, tree) === "number" &&
    likely(
      "Without an argument, numbers are sorted as text, so 10 comes before 9. Write `list.toSorted((a, b) => a - b)`.",
    )
  );
};

export const collectionRules = [
  loopOverIndices,
  membership,
  ordering,
  comparison,
  negativeIndex,
  arithmetic,
  emptiness,
  sortedAsText,
];
