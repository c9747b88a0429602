/** Names from the standard libraries of Python and Java. */
import { getChild, getChildren, getName, type Node } from "../syntax.ts";
import { inferKind } from "./kinds.ts";
import {
  getAncestors,
  createCertainHint,
  getFieldName,
  isLabel,
  createLikelyHint,
  findClassMember,
  getMethodName,
  getParent,
  getDescendant,
  type Rule,
  getInitialValue,
} from "./tree.ts";

/** A key of `entries` lists several names with the same replacement. */
export const createLookup = (entries: Readonly<Record<string, string>>): ReadonlyMap<string, string> =>
  new Map(Object.entries(entries).flatMap(([names, code]) => names.split(" ").map((name) => [name, code])));

const globals = createLookup({
  None: "null",
  True: "true",
  False: "false",
  len: "list.length",
  not: "!condition",
  elif: "else if (condition)",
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
  isinstance: 'typeof value === "number"',
  "Exception ValueError RuntimeError TimeoutError RuntimeException IllegalStateException":
    'new Error("message")',
});

const checkForeignName: Rule = (node, tree) => {
  const name = node.type === "Identifier" ? getName(node) : "";
  const isTimer = /^(setTimeout|setInterval|sleep|Thread)$/.test(name);
  if (!(globals.has(name) || isTimer) || isLabel(node) || tree.findDeclaration(node) !== null) return null;
  if (isTimer && tree.hasServices)
    return (
      !name.startsWith("set") &&
      createCertainHint(
        `There is no \`${name}\` here. Write \`await new Promise((resolve) => setTimeout(resolve, ms))\`.`,
      )
    );
  if (isTimer)
    return createCertainHint(
      `There is no \`${name}\` here, because time is simulated. Return the result at once. A handler can wait by returning a \`setTimer\` effect.`,
    );
  // A lowercase name that is not called is more likely a forgotten variable.
  const isMeant = /^[A-Z]|^math$/.test(name) || getParent(node)!["callee"] === node;
  return (
    isMeant && createCertainHint(`TypeScript has no \`${name}\`. Write \`${suggestReplacement(node)}\`.`)
  );
};

/** The replacement of a foreign name, which fits the arguments of its call. */
function suggestReplacement(node: Node): string {
  const name = getName(node);
  const given = getParent(node)!["callee"] === node ? getChildren(getParent(node)!, "arguments") : [];
  if (/^(min|max)$/.test(name) && given.length > 1) return `Math.${name}(a, b)`;
  if (name === "len" && given[0]?.type === "Identifier") return `${getName(given[0])}.length`;
  return globals.get(name)!;
}

const checkForeignStatement: Rule = (node, tree) =>
  getName(node) === "pass" &&
  getParent(node)!.type === "ExpressionStatement" &&
  tree.findDeclaration(node) === null &&
  createCertainHint("TypeScript has no `pass`. To do nothing, leave the braces empty: `{}`.");

const moduleFunctions = createLookup({
  "json.dumps": "JSON.stringify(value)",
  "json.loads": "JSON.parse(text)",
  "random.random": "Math.random()",
});

const serviceFunctions = createLookup({
  "time.sleep asyncio.sleep": "await new Promise((resolve) => setTimeout(resolve, ms))",
  "time.time": "Date.now() / 1000",
  "asyncio.gather": "await Promise.all([a, b])",
  "requests.get": "await fetch(url)",
  "requests.post": 'await fetch(url, { method: "POST" })',
  "uuid.uuid4": "crypto.randomUUID()",
});

const checkForeignModule: Rule = (node, tree) => {
  if (getFieldName(node) === "") return null;
  const module = getChild(node, "object")!;
  const name = `${getName(module)}.${getFieldName(node)}`;
  const code = moduleFunctions.get(name) ?? (tree.hasServices ? serviceFunctions.get(name) : undefined);
  return (
    code !== undefined &&
    tree.findDeclaration(module) === null &&
    createCertainHint(`TypeScript has no \`${name}\`. Write \`${code}\`.`)
  );
};

const checkJoinOnSeparator: Rule = (node) =>
  getMethodName(node) === "join" &&
  typeof getDescendant(node, "callee", "object")!["value"] === "string" &&
  createCertainHint('`join` is a method of the array, and takes the separator: `list.join(", ")`.');

const checkSelf: Rule = (node, tree) => {
  const field = getFieldName(node);
  const object = getChild(node, "object");
  if (field === "" || getName(object) !== "self") return null;
  const advice = `Write \`this.${field}\` instead of \`self.${field}\`.`;
  const declaration = tree.findDeclaration(object!);
  if (declaration === null)
    return getAncestors(node).some(({ type }) => type === "ClassBody") && createCertainHint(advice);
  const isParameter = getParent(getParent(declaration))?.type === "MethodDefinition";
  return (
    isParameter &&
    getDescendant(declaration, "typeAnnotation") === null &&
    findClassMember(node, field) !== undefined &&
    createCertainHint(`A method needs no parameter \`self\`. ${advice}`)
  );
};

const listMethods = createLookup({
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

const mutatingMethods = createLookup({
  "append add": "list.push(item)",
  "extend addAll": "list.push(...others)",
});

const otherMethods = createLookup({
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

const checkForeignMethod: Rule = (node, tree) => {
  const method = getMethodName(node);
  if (!listMethods.has(method) && !otherMethods.has(method)) return null;
  const receiver = getDescendant(node, "callee", "object")!;
  const known = inferKind(receiver, tree);
  // The `append` of headers and of search parameters takes two arguments.
  const seemsArray = /^(append|extend)$/.test(method) && getChildren(node, "arguments").length === 1;
  const kind = known ?? (seemsArray ? "array" : null);
  const isList = kind === "array" || kind === "string";
  // The state of a handler is frozen, but a list that the code has just made is not.
  const mayChange =
    kind === "array" &&
    (tree.hasServices || getInitialValue(tree.findDeclaration(receiver))?.type === "ArrayExpression");
  const forList = (mayChange && mutatingMethods.get(method)) || listMethods.get(method);
  const code =
    method === "equals" && (kind === "array" || getName(receiver) === "Arrays")
      ? "a.length === b.length && a.every((item, i) => item === b[i])"
      : (otherMethods.get(method) ?? (isList ? forList : undefined));
  const isOwn = tree.named(method).some((name) => getParent(name)!["key"] === name);
  const isImported = getParent(tree.findDeclaration(receiver))?.type.startsWith("Import") === true;
  if (code === undefined || isOwn || isImported) return null;
  const inPlace = mayChange ? undefined : mutatingMethods.get(method);
  const alternative =
    inPlace === undefined ? "" : ` for a new list, or \`${inPlace}\` if this one may change`;
  const createHint = isList && known !== null ? createCertainHint : createLikelyHint;
  return createHint(`There is no method \`${method}()\`. Write \`${code}\`${alternative}.`);
};

export const vocabularyRules = [
  checkForeignName,
  checkForeignStatement,
  checkForeignModule,
  checkSelf,
  checkForeignMethod,
  checkJoinOnSeparator,
];
