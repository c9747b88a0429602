/** Names from the standard libraries of Python and Java. */
import { child, children, nameOf, positionOf } from "../syntax.ts";
import { kindOf } from "./kinds.ts";
import {
  ancestorsOf,
  certain,
  fieldOf,
  isLabel,
  likely,
  memberAround,
  methodOf,
  operatorOf,
  parentOf,
  partOf,
  type Rule,
  valueOf,
} from "./tree.ts";

/** A key of `entries` lists several names with the same replacement. */
export const table = (entries: Readonly<Record<string, string>>): ReadonlyMap<string, string> =>
  new Map(Object.entries(entries).flatMap(([names, code]) => names.split(" ").map((name) => [name, code])));

const globals = table({
  None: "null",
  True: "true",
  False: "false",
  len: "list.length",
  not: "!condition",
  "print System": "console.log(value)",
  range: "for (let i = 0; i < count; i++)",
  enumerate: "for (const [i, item] of list.entries())",
  zip: "a.map((item, i) => [item, b[i]])",
  all: "list.every((item) => condition)",
  any: "list.some((item) => condition)",
  sum: "list.reduce((a, b) => a + b, 0)",
  max: "Math.max(...numbers)",
  min: "Math.min(...numbers)",
  abs: "Math.abs(number)",
  round: "Math.round(number)",
  int: "Math.trunc(number)",
  float: "Number(value)",
  str: "String(value)",
  math: "Math",
  sorted: "list.toSorted((a, b) => a - b)",
  reversed: "list.toReversed()",
  "set HashSet": "[...new Set(items)]",
  "list ArrayList LinkedList": "[...items]",
  "dict HashMap": "{ key: value }",
  "Exception ValueError RuntimeException IllegalStateException": 'new Error("message")',
});

const foreignName: Rule = (node, tree) => {
  const name = node.type === "Identifier" ? nameOf(node) : "";
  const isTimer = /^(setTimeout|setInterval|sleep|Thread)$/.test(name);
  if (!(globals.has(name) || isTimer) || isLabel(node) || tree.declarationOf(node) !== null) return null;
  if (isTimer && tree.hasServices)
    return (
      !name.startsWith("set") &&
      certain(
        `There is no \`${name}\` here. Write \`await new Promise((resolve) => setTimeout(resolve, ms))\`.`,
      )
    );
  if (isTimer)
    return certain(
      `There is no \`${name}\` here, because time is simulated. Return the result at once. A handler can wait by returning a \`setTimer\` effect.`,
    );
  // A lowercase name that is not called is more likely a forgotten variable.
  const isMeant = /^[A-Z]|^math$/.test(name) || parentOf(node)!["callee"] === node;
  return isMeant && certain(`TypeScript has no \`${name}\`. Write \`${globals.get(name)}\`.`);
};

const selfForThis: Rule = (node, tree) => {
  const field = fieldOf(node);
  const object = child(node, "object");
  if (field === "" || nameOf(object) !== "self") return null;
  const advice = `Write \`this.${field}\` instead of \`self.${field}\`.`;
  const declaration = tree.declarationOf(object!);
  if (declaration === null)
    return ancestorsOf(node).some(({ type }) => type === "ClassBody") && certain(advice);
  const isParameter = parentOf(parentOf(declaration))?.type === "MethodDefinition";
  return (
    isParameter &&
    partOf(declaration, "typeAnnotation") === null &&
    memberAround(node, field) !== undefined &&
    certain(`A method needs no parameter \`self\`. ${advice}`)
  );
};

const listMethods = table({
  "append add": "[...list, item]",
  "extend addAll": "[...list, ...others]",
  contains: "list.includes(item)",
  "size length": "list.length",
  isEmpty: "list.length === 0",
  get: "list[index]",
  index: "list.indexOf(item)",
  count: "list.filter((other) => other === item).length",
  remove: "list.filter((other) => other !== item)",
  "copy clone": "[...list]",
  subList: "list.slice(from, to)",
  stream: "list.filter(…).map(…)",
});

const mutatingMethods = table({ "append add": "list.push(item)", "extend addAll": "list.push(...others)" });

const otherMethods = table({
  equals: "a === b",
  containsKey: "key in record",
  getOrDefault: "record[key] ?? fallback",
  "items entrySet": "Object.entries(record)",
  keySet: "Object.keys(record)",
  startswith: "text.startsWith(prefix)",
  endswith: "text.endsWith(suffix)",
  upper: "text.toUpperCase()",
  lower: "text.toLowerCase()",
  strip: "text.trim()",
});

const foreignMethod: Rule = (node, tree) => {
  const method = methodOf(node);
  if (!listMethods.has(method) && !otherMethods.has(method)) return null;
  const receiver = partOf(node, "callee", "object")!;
  const kind = kindOf(receiver, tree);
  const isList = kind === "array" || kind === "string";
  // The state of a handler is frozen, but a list that the code has just made is not.
  const mayChange =
    kind === "array" &&
    (tree.hasServices || valueOf(tree.declarationOf(receiver))?.type === "ArrayExpression");
  const forList = (mayChange && mutatingMethods.get(method)) || listMethods.get(method);
  const code =
    method === "equals" && (kind === "array" || nameOf(receiver) === "Arrays")
      ? "a.length === b.length && a.every((item, i) => item === b[i])"
      : (otherMethods.get(method) ?? (isList ? forList : undefined));
  const isOwn = tree.named(method).some((name) => parentOf(name)!["key"] === name);
  const isImported = parentOf(tree.declarationOf(receiver))?.type.startsWith("Import") === true;
  if (code === undefined || isOwn || isImported) return null;
  const inPlace = mayChange ? undefined : mutatingMethods.get(method);
  const alternative =
    inPlace === undefined ? "" : ` for a new list, or \`${inPlace}\` if this one may change`;
  return (isList ? certain : likely)(`There is no method \`${method}()\`. Write \`${code}\`${alternative}.`);
};

const undeclaredName: Rule = (node, tree) => {
  const isLoop = /^For(In|Of)Statement$/.test(node.type);
  if (!isLoop && operatorOf(node) !== "=") return null;
  const left = child(node, "left")!;
  const unknown = [left, ...children(left, "elements")].find(
    (target) => target.type === "Identifier" && tree.declarationOf(target) === null,
  );
  if (unknown === undefined) return null;
  const name = nameOf(unknown);
  return certain(
    isLoop
      ? `Declare the variable of a loop: \`for (const ${name} of list)\`.`
      : `There is no variable \`${name}\`. Check its spelling, or create it with \`const ${name} = …\`, or \`let ${name} = …\` if it changes.`,
  );
};

const assignedConstant: Rule = (node, tree) => {
  if (node.type !== "AssignmentExpression" && node.type !== "UpdateExpression") return null;
  const target = child(node, "left") ?? child(node, "argument")!;
  const declaration = target.type === "Identifier" ? tree.declarationOf(target) : null;
  // `let` would not help with a name of another cell.
  if (declaration === null || !tree.nodes.includes(declaration)) return null;
  const statement = ancestorsOf(declaration).find(
    ({ type }) => !/Pattern|Property|RestElement|Declarator/.test(type),
  );
  return (
    statement?.["kind"] === "const" &&
    certain(
      `\`${nameOf(target)}\` is a \`const\`, so it cannot change. Declare it with \`let\` in line ${positionOf(statement).line}.`,
    )
  );
};

export const vocabularyRules = [foreignName, selfForThis, foreignMethod, undeclaredName, assignedConstant];
