/** Objects that are used like the dictionaries of Python and the maps of Java. */
import { getChild, getChildren, getName, type Node } from "../syntax.ts";
import { findMentions, getAssignedValue } from "./mentions.ts";
import {
  getFieldName,
  createLikelyHint,
  getMethodName,
  collectNodes,
  getParent,
  getDescendant,
  type Rule,
  type Tree,
} from "./tree.ts";
import { createLookup } from "./vocabulary.ts";

/** Fields are matched by their names, so an array, a `Map` or a `Set` with the same name leaves the kind open. */
function isRecord(collection: Node, tree: Tree): boolean {
  const mentions = findMentions(collection, tree);
  const isOtherKind = (mention: Node) =>
    /^(Array|New)Expression$/.test(getAssignedValue(mention)?.type ?? "");
  return mentions.some(declaresRecord) && !mentions.some(isOtherKind);
}

/** Whether the collection begins as `{}` here, or gets a type with arbitrary keys. */
function declaresRecord(mention: Node): boolean {
  const value = getAssignedValue(mention);
  if (value?.type === "ObjectExpression" && getChildren(value, "properties").length === 0) return true;
  const typed = getParent(mention)?.type === "TSPropertySignature" ? getParent(mention) : mention;
  const type = getDescendant(typed, "typeAnnotation", "typeAnnotation");
  return type !== null && hasArbitraryKeys(type);
}

function hasArbitraryKeys(type: Node): boolean {
  const name = getName(getChild(type, "typeName"));
  const given = getChild(type, "typeArguments") ?? getChild(type, "typeParameters");
  const [first] = given ? getChildren(given, "params") : [];
  if (first === undefined) return getChildren(type, "members")[0]?.type === "TSIndexSignature";
  if (name === "Readonly" || name === "Partial") return hasArbitraryKeys(first);
  return name === "Record" && first.type !== "TSUnionType";
}

const methods = createLookup({
  "get setdefault": "record[key] ?? fallback",
  "put set": "{ ...record, [key]: value }",
  "has contains includes": "key in record",
  "pop remove delete": "const { [key]: removed, ...rest } = record",
  "update putAll": "{ ...record, ...others }",
  "copy clone": "{ ...record }",
  keys: "Object.keys(record)",
  values: "Object.values(record)",
  entries: "Object.entries(record)",
});

const checkForeignMethod: Rule = (node, tree) => {
  const method = getMethodName(node);
  if (!methods.has(method)) return null;
  const receiver = getDescendant(node, "callee", "object")!;
  const isOwn = tree.named(method).some((name) => getParent(name)!["key"] === name);
  // Not even a `Map` takes a fallback.
  const hasFallback = method === "get" && getChildren(node, "arguments").length === 2;
  if (isRecord(receiver, tree))
    return createLikelyHint(`An object has no method \`${method}()\`. Write \`${methods.get(method)}\`.`);
  return (
    hasFallback &&
    !isOwn &&
    !tree.hasServices &&
    getName(receiver) !== "Reflect" &&
    createLikelyHint(
      "There is no `get()` with a fallback. Write `record[key] ?? fallback`, or `map.get(key) ?? fallback` for a `Map`.",
    )
  );
};

const checkSize: Rule = (node, tree) =>
  /^(length|size)$/.test(getFieldName(node)) &&
  isRecord(getChild(node, "object")!, tree) &&
  createLikelyHint(`An object has no \`${getFieldName(node)}\`. Write \`Object.keys(record).length\`.`);

const checkLoop: Rule = (node, tree) =>
  node.type === "ForOfStatement" &&
  isRecord(getChild(node, "right")!, tree) &&
  createLikelyHint(
    "`for … of` cannot loop over an object. Write `for (const [key, value] of Object.entries(record))`.",
  );

const checkLiteralKey: Rule = (node, tree) => {
  const key = node.type === "Property" && !node["computed"] ? getChild(node, "key") : null;
  if (key?.type !== "Identifier" || getParent(node)!.type !== "ObjectExpression") return null;
  const name = getName(key);
  // `term: term + 1` does mean the field.
  const isInValue = collectNodes(getChild(node, "value")!).some((part) => getName(part) === name);
  if (isInValue || tree.findDeclaration(key) === null) return null;
  const copied = getChildren(getParent(node)!, "properties").flatMap((each) => getChildren(each, "argument"));
  return (
    copied.some((each) => name === "key" || isRecord(each, tree)) &&
    createLikelyHint(
      `\`${name}:\` sets a field with the name "${name}". To use the variable as the key, write \`[${name}]:\`.`,
    )
  );
};

const checkLiteralField: Rule = (node, tree) => {
  const name = getFieldName(node);
  if (name === "" || getParent(node)!["callee"] === node) return null;
  const variable = tree.findDeclaration(getChild(node, "property")!);
  return (
    variable !== null &&
    getAssignedValue(variable) !== node &&
    isRecord(getChild(node, "object")!, tree) &&
    createLikelyHint(
      `\`.${name}\` is the field with the name "${name}". To use the variable as the key, write \`[${name}]\`.`,
    )
  );
};

export const recordRules = [checkForeignMethod, checkSize, checkLoop, checkLiteralKey, checkLiteralField];
