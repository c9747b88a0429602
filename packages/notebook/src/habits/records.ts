/** Objects that are used like the dictionaries of Python and the maps of Java. */
import { child, children, nameOf, type Node } from "../syntax.ts";
import { mentionsOf, valueGivenTo } from "./mentions.ts";
import { fieldOf, likely, methodOf, nodesIn, parentOf, partOf, type Rule, type Tree } from "./tree.ts";
import { table } from "./vocabulary.ts";

/** Fields are matched by their names, so an array, a `Map` or a `Set` with the same name leaves the kind open. */
function isRecord(collection: Node, tree: Tree): boolean {
  const mentions = mentionsOf(collection, tree);
  const isOtherKind = (mention: Node) => /^(Array|New)Expression$/.test(valueGivenTo(mention)?.type ?? "");
  return mentions.some(declaresRecord) && !mentions.some(isOtherKind);
}

/** Whether the collection begins as `{}` here, or gets a type with arbitrary keys. */
function declaresRecord(mention: Node): boolean {
  const value = valueGivenTo(mention);
  if (value?.type === "ObjectExpression" && children(value, "properties").length === 0) return true;
  const typed = parentOf(mention)?.type === "TSPropertySignature" ? parentOf(mention) : mention;
  const type = partOf(typed, "typeAnnotation", "typeAnnotation");
  return type !== null && hasArbitraryKeys(type);
}

function hasArbitraryKeys(type: Node): boolean {
  const name = nameOf(child(type, "typeName"));
  const given = child(type, "typeArguments") ?? child(type, "typeParameters");
  const [first] = given ? children(given, "params") : [];
  if (first === undefined) return children(type, "members")[0]?.type === "TSIndexSignature";
  if (name === "Readonly" || name === "Partial") return hasArbitraryKeys(first);
  return name === "Record" && first.type !== "TSUnionType";
}

const methods = table({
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

const foreignMethod: Rule = (node, tree) => {
  const method = methodOf(node);
  if (!methods.has(method)) return null;
  const receiver = partOf(node, "callee", "object")!;
  const isOwn = tree.named(method).some((name) => parentOf(name)!["key"] === name);
  // Not even a `Map` takes a fallback.
  const hasFallback = method === "get" && children(node, "arguments").length === 2;
  if (isRecord(receiver, tree))
    return likely(`An object has no method \`${method}()\`. Write \`${methods.get(method)}\`.`);
  return (
    hasFallback &&
    !isOwn &&
    !tree.hasServices &&
    nameOf(receiver) !== "Reflect" &&
    likely(
      "There is no `get()` with a fallback. Write `record[key] ?? fallback`, or `map.get(key) ?? fallback` for a `Map`.",
    )
  );
};

const size: Rule = (node, tree) =>
  /^(length|size)$/.test(fieldOf(node)) &&
  isRecord(child(node, "object")!, tree) &&
  likely(`An object has no \`${fieldOf(node)}\`. Write \`Object.keys(record).length\`.`);

const loop: Rule = (node, tree) =>
  node.type === "ForOfStatement" &&
  isRecord(child(node, "right")!, tree) &&
  likely(
    "`for … of` cannot loop over an object. Write `for (const [key, value] of Object.entries(record))`.",
  );

const literalKey: Rule = (node, tree) => {
  const key = node.type === "Property" && !node["computed"] ? child(node, "key") : null;
  if (key?.type !== "Identifier" || parentOf(node)!.type !== "ObjectExpression") return null;
  const name = nameOf(key);
  // `term: term + 1` does mean the field.
  const isInValue = nodesIn(child(node, "value")!).some((part) => nameOf(part) === name);
  if (isInValue || tree.declarationOf(key) === null) return null;
  const copied = children(parentOf(node)!, "properties").flatMap((each) => children(each, "argument"));
  return (
    copied.some((each) => name === "key" || isRecord(each, tree)) &&
    likely(
      `\`${name}:\` sets a field with the name "${name}". To use the variable as the key, write \`[${name}]:\`.`,
    )
  );
};

const literalField: Rule = (node, tree) => {
  const name = fieldOf(node);
  if (name === "" || parentOf(node)!["callee"] === node) return null;
  const variable = tree.declarationOf(child(node, "property")!);
  return (
    variable !== null &&
    valueGivenTo(variable) !== node &&
    isRecord(child(node, "object")!, tree) &&
    likely(
      `\`.${name}\` is the field with the name "${name}". To use the variable as the key, write \`[${name}]\`.`,
    )
  );
};

export const recordRules = [foreignMethod, size, loop, literalKey, literalField];
