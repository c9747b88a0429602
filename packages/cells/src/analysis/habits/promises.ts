/** Promises that are used as if they were their results. */
import { getChild, getChildren, getName, type Node } from "../syntax.ts";
import { findPromisedType } from "./signatures.ts";
import {
  getAncestors,
  createCertainHint,
  getFieldName,
  isFunction,
  createLikelyHint,
  findClassMember,
  getMethodName,
  collectNodes,
  getOperator,
  getParent,
  getDescendant,
  findReturnedValues,
  type Rule,
  type Tree,
  findUses,
  getInitialValue,
} from "./tree.ts";

const chains = /^(then|catch|finally)$/;

/** The `b` of `this.b`; an empty string for other nodes. */
const getOwnFieldName = (node: Node | null): string =>
  getDescendant(node, "object")?.type === "ThisExpression" ? getFieldName(node) : "";

/** The function that `this.name()` calls. */
function findOwnMethod(call: Node): Node | null {
  const name = getOwnFieldName(getChild(call, "callee"));
  return name === "" ? null : getDescendant(findClassMember(call, name) ?? null, "value");
}

/** Whether the caller goes on to use a field that the called method sets. */
function isNeededLater(call: Node, caller: Node): boolean {
  const method = findOwnMethod(call);
  if (method === null) return false;
  const assignments = collectNodes(method).filter(({ type }) => type === "AssignmentExpression");
  const fields = new Set(assignments.map((assignment) => getOwnFieldName(getChild(assignment, "left"))));
  return collectNodes(caller).some(
    (use) => getOwnFieldName(use) !== "" && fields.has(getOwnFieldName(use)) && use.start > call.start,
  );
}

/** The name of the called function, if it is known to return a promise. */
function getAsyncCalleeName(call: Node, tree: Tree): string | null {
  if (call.type !== "CallExpression") return null;
  const callee = getChild(call, "callee")!;
  const method = getMethodName(call);
  if (chains.test(method)) return getAsyncCalleeName(getChild(callee, "object")!, tree);
  if (returnsPromise(findOwnMethod(call))) return method;
  if (findPromisedType(call, tree) !== null) return method || getName(callee);
  if (/^(json|text)$/.test(method)) return getChildren(call, "arguments").length === 0 ? method : null;
  if (getName(getChild(callee, "object")) === "Promise")
    return /^(all|allSettled|any|race)$/.test(method) ? `Promise.${method}` : null;
  const declaration = tree.findDeclaration(callee);
  const isPromising =
    declaration === null ? getName(callee) === "fetch" : returnsPromise(getInitialValue(declaration));
  return isPromising ? getName(callee) : null;
}

function returnsPromise(func: Node | null): boolean {
  if (func === null || !isFunction(func) || func["generator"]) return false;
  return (
    func["async"] === true ||
    findReturnedValues(func).some((result) => /^(Promise|fetch)$/.test(getName(getChild(result, "callee"))))
  );
}

/** Whether the code reads a field of this expression, tests it, loops over it or computes with it. */
function isUsedAsResult(use: Node): boolean {
  const parent = getParent(use)!;
  if (parent["object"] === use) return !chains.test(getFieldName(parent));
  if (parent["init"] === use) return getChild(parent, "id")!.type.endsWith("Pattern");
  if (parent.type === "TSNonNullExpression") return isUsedAsResult(parent);
  if (parent.type === "TSAsExpression") return parent["expression"] === use && isUsedAsResult(parent);
  if (/^For(Of|In)Statement$/.test(parent.type)) return parent["right"] === use;
  return (
    parent["test"] === use ||
    parent["discriminant"] === use ||
    /^(SpreadElement|TemplateLiteral)$/.test(parent.type) ||
    isComparedWithValue(parent) ||
    /^([-+*/%!]|[<>]=?)$/.test(getOperator(parent))
  );
}

/** A promise may be compared with null or with another promise, but it never equals a text or a number. */
const isComparedWithValue = (node: Node): boolean =>
  /^[=!]==?$/.test(getOperator(node)) &&
  ["left", "right"].some((side) => /^(string|number|boolean)$/.test(typeof getChild(node, side)!["value"]));

/** The uses of the variable that receives this value. */
function findLaterUses(value: Node, tree: Tree): Node[] {
  const parent = getParent(value)!;
  if (parent["init"] === value) return findUses(getChild(parent, "id")!, tree);
  const variable = getOperator(parent) === "=" ? tree.findDeclaration(getChild(parent, "left")!) : null;
  return variable === null ? [] : findUses(variable, tree);
}

/** A variable that is awaited later holds a promise on purpose, and may be tested for having one. */
const isAwaited = (use: Node): boolean => getParent(use)?.type === "AwaitExpression";

/** Code that passes promises around on purpose also has to unpack them somewhere. */
const unpacksPromises = (tree: Tree): boolean =>
  tree.nodes.some(
    (node) =>
      getName(node) === "Promise" ||
      chains.test(getFieldName(node)) ||
      node["await"] === true ||
      (isAwaited(node) && node.type !== "CallExpression"),
  );

/** As an argument, a field or an item. */
function isHandedOver(use: Node): boolean {
  const parent = getParent(use)!;
  if (parent.type === "Property") return getParent(parent)!.type === "ObjectExpression";
  return parent.type === "ArrayExpression" || getChildren(parent, "arguments").includes(use);
}

const checkMissingAwait: Rule = (node, tree) => {
  const name = tree.hasServices ? getAsyncCalleeName(node, tree) : null;
  if (name === null) return null;
  const uses = findLaterUses(node, tree);
  const isPassedOn = [node, ...uses].some(isHandedOver) && !unpacksPromises(tree);
  if (isPassedOn || isUsedAsResult(node) || (uses.some(isUsedAsResult) && !uses.some(isAwaited)))
    return createLikelyHint(
      `\`${name}\` returns a promise, which this code uses as if it were the result. Wait for the result first: \`const result = await …\`.`,
    );
  const isDropped = getParent(node)!.type === "ExpressionStatement" && !chains.test(getMethodName(node));
  const caller = getAncestors(node).find(isFunction);
  if (!isDropped || caller?.["async"] !== true) return null;
  const createHint = isNeededLater(node, caller) ? createCertainHint : createLikelyHint;
  return createHint(
    `Nothing waits for \`${name}\`, so the code goes on at once. To wait, write \`await\` before the call.`,
  );
};

const checkUncaughtPromise: Rule = (node, tree) => {
  const name =
    tree.hasServices && getParent(node)?.type === "ReturnStatement" && getAsyncCalleeName(node, tree);
  if (!name || getMethodName(node) === "catch") return null;
  const isTried = (block: Node) =>
    getParent(block)?.["block"] === block && Boolean(getParent(block)!["handler"]);
  const around = getAncestors(node).find((one) => isFunction(one) || isTried(one));
  return (
    around?.type === "BlockStatement" &&
    createLikelyHint(
      `This \`return\` leaves the \`try\` before \`${name}\` has finished, so \`catch\` misses its error. Write \`return await\`.`,
    )
  );
};

export const promiseRules = [checkMissingAwait, checkUncaughtPromise];
