import { findPatternBindings, findBlockBindings } from "./bindings.ts";
import { getChild, getChildren, getName, type Node } from "./syntax.ts";

/**
 * Whether a cell has no lasting side effects (PURE-1 in `SPEC.md`): it changes no property of an existing object, and
 * no function in it assigns to a variable outside that function. Its values then stay the same however they are used.
 * The answer comes from the syntax alone. So it is sometimes false for harmless code, and it can be true for code that
 * hides its effects behind names computed at run time.
 */
export const isPure = (program: Node): boolean => !hasNestedSideEffects(program, findOwnNames(program));

/** The same for one statement of a cell, which must not assign to the variables of other statements either. */
export const isPureStatement = (statement: Node): boolean => !hasSideEffects(statement, new Set());

/** Methods that change their object or an argument. */
const changing = new Set(
  (
    "push pop shift unshift splice sort reverse fill copyWithin set add delete clear next return throw " +
    "assign defineProperty defineProperties setPrototypeOf"
  ).split(" "),
);

/** Methods that return a new object, which can be changed safely. */
const makingNew = new Set(
  "map filter slice concat split flatMap flat from of toSorted toReversed".split(" "),
);

/** Methods that return iterators, which change when they are read. */
const makingIterators = new Set("values keys entries matchAll".split(" "));

/** Names of objects that have a state, or that can change others without any sign in the syntax. */
const unsafe =
  /^(Reflect|Proxy|eval|Function|globalThis|Promise|WeakMap|WeakSet|WeakRef|DataView|Atomics|\w*ArrayBuffer|\w+Array)$/;

const isFunction = (node: Node) => /Function(Declaration|Expression)$/.test(node.type);

/** Whether a node has lasting side effects. `own` are the names that the surrounding function, or the cell, declares. */
function hasSideEffects(node: Node, own: ReadonlySet<string>): boolean {
  switch (node.type) {
    case "AssignmentExpression":
      if (!isOwn(getChild(node, "left"), own)) return true;
      break;
    case "UpdateExpression":
      if (!isOwn(getChild(node, "argument"), own)) return true;
      break;
    case "UnaryExpression":
      if (node["operator"] === "delete") return true;
      break;
    case "ForInStatement":
    case "ForOfStatement":
      if (getChild(node, "left")?.type !== "VariableDeclaration") return true;
      break;
    case "CallExpression":
      if (isChangingCall(node)) return true;
      break;
    case "VariableDeclarator":
      if (isStateful(getChild(node, "init"))) return true;
      break;
    case "Identifier":
      return unsafe.test(getName(node));
  }
  if (!isFunction(node)) return hasNestedSideEffects(node, own);
  return (
    node["async"] === true || node["generator"] === true || hasNestedSideEffects(node, findOwnNames(node))
  );
}

const hasNestedSideEffects = (node: Node, own: ReadonlySet<string>): boolean =>
  Object.keys(node).some((property) => getChildren(node, property).some((one) => hasSideEffects(one, own)));

const isOwn = (target: Node | null, own: ReadonlySet<string>) =>
  target?.type === "Identifier" && own.has(getName(target));

function isChangingCall(call: Node): boolean {
  const callee = getChild(call, "callee");
  if (callee?.type !== "MemberExpression") return false;
  if (callee["computed"] === true) return true;
  return changing.has(getName(getChild(callee, "property"))) && !isNew(getChild(callee, "object"));
}

function isNew(value: Node | null): boolean {
  if (value?.type === "ArrayExpression" || value?.type === "NewExpression") return true;
  const callee = value?.type === "CallExpression" ? getChild(value, "callee") : null;
  return callee?.type === "MemberExpression" && makingNew.has(getName(getChild(callee, "property")));
}

/** Whether a value is an iterator, or a regular expression that remembers its last match. */
function isStateful(value: Node | null): boolean {
  const regex = value?.["regex"] as { readonly flags: string } | undefined;
  if (regex !== undefined) return /[gy]/.test(regex.flags);
  const callee = value?.type === "CallExpression" ? getChild(value, "callee") : null;
  if (callee?.type !== "MemberExpression" || getName(getChild(callee, "object")) === "Object") return false;
  return makingIterators.has(getName(getChild(callee, "property")));
}

/** All names that a function declares, including those in its blocks but not those in nested functions. */
function findOwnNames(node: Node): ReadonlySet<string> {
  const names = new Set<string>();
  const gather = (one: Node): void => {
    if (one.type === "VariableDeclarator")
      for (const { name } of findPatternBindings(getChild(one, "id"))) names.add(name);
    if (one !== node && isFunction(one)) return;
    for (const property of Object.keys(one)) getChildren(one, property).forEach(gather);
  };
  for (const parameter of getChildren(node, "params"))
    for (const { name } of findPatternBindings(parameter)) names.add(name);
  for (const { name } of findBlockBindings(getChildren(node, "body"))) names.add(name);
  gather(node);
  return names;
}
