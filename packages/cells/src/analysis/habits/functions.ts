/** Mistakes in what a function returns, and in what it remembers. */
import { getChild, getChildren, getName, type Node } from "../syntax.ts";
import { findTopLevelFunctions } from "./expected-types.ts";
import {
  getAncestors,
  createCertainHint,
  isFunction,
  createLikelyHint,
  getMethodName,
  collectNodes,
  getParent,
  getDescendant,
  findReturnedValues,
  type Rule,
} from "./tree.ts";

const isOnlyValue = (node: Node | null): boolean =>
  /^(Identifier|Literal|(Member|Binary|Array|Object)Expression)$/.test(node?.type ?? "") ||
  /^(includes|concat|slice)$/.test(getMethodName(node));

const checkTuple: Rule = (node) =>
  node.type === "SequenceExpression" &&
  getParent(node)!["callee"] !== node &&
  isOnlyValue(getChildren(node, "expressions")[0]!) &&
  createCertainHint(
    "`(a, b)` is not a tuple: its value is only `b`. Write an array, `[a, b]`, or an object, `{ a, b }`.",
  );

/** Whether a statement clearly can reach its end. A switch may be exhaustive, and a called function may always throw. */
function canEnd(statement: Node | null): boolean {
  switch (statement?.type) {
    case "ReturnStatement":
    case "ThrowStatement":
    case "SwitchStatement":
    case "TryStatement":
      return false;
    case "BlockStatement": {
      const body = getChildren(statement, "body");
      return (
        body.every(canEnd) &&
        getDescendant(body.at(-1) ?? null, "expression", "callee")?.type !== "Identifier"
      );
    }
    case "IfStatement":
      return canEnd(getChild(statement, "consequent")) || canEnd(getChild(statement, "alternate"));
    case "WhileStatement":
    case "DoWhileStatement":
    case "ForStatement":
      return (getChild(statement, "test")?.type ?? "Literal") !== "Literal";
    default:
      return true;
  }
}

function mustReturn(func: Node): boolean {
  const type = getDescendant(func, "returnType", "typeAnnotation");
  if (type !== null)
    return !collectNodes(type).some((part) =>
      /^TS(Void|Undefined|Never|Any|Unknown)K|Predicate/.test(part.type),
    );
  const field = getParent(func);
  const [own, outer] = [field, getParent(getParent(field))].map((property) =>
    getName(getDescendant(property, "key")),
  );
  return (
    field?.type === "Property" &&
    (/^on(Request|Restart)$/.test(own!) || /^(on(Message|Timer|Choice)|always|sometimes)$/.test(outer!))
  );
}

const onePathWithoutReturn =
  "One path through this function ends without `return`, so the result there is `undefined`. Return a value in every case.";

const checkMissingReturn: Rule = (node) => {
  const body = getChild(node, "body");
  if (!isFunction(node) || node["generator"] || node["async"] || body?.type !== "BlockStatement") return null;
  if (findReturnedValues(node).length > 0)
    return mustReturn(node) && canEnd(body) && createLikelyHint(onePathWithoutReturn);
  const last = getChildren(body, "body").at(-1) ?? null;
  if (last?.type === "LabeledStatement" && getDescendant(last, "body")?.type === "ExpressionStatement")
    return createCertainHint(
      "Braces after `=>` begin a block. To return an object, put it in parentheses: `({ key: value })`.",
    );
  const expression = getDescendant(last, "expression");
  const isWanted =
    mustReturn(node) ||
    /^(every|some|filter|find|findIndex|reduce)$/.test(getMethodName(getParent(node))) ||
    isOnlyValue(expression) ||
    getMethodName(expression) === "every";
  return (
    isWanted &&
    (expression !== null || canEnd(body)) &&
    createLikelyHint("This function returns `undefined`. A body in braces needs `return` before its result.")
  );
};

/** An `async` function rarely has a type, so only the exercise's initial code shows that it must return something. */
export function createLostResultRule(start: string): Rule {
  const expected = findTopLevelFunctions(start);
  return (node) => {
    const name = isFunction(node) && node["async"] ? getName(getChild(node, "id")) : "";
    const given = expected.get(name);
    if (given === undefined || findReturnedValues(given).length === 0 || canEnd(getChild(given, "body")))
      return null;
    if (findReturnedValues(node).length === 0)
      return createLikelyHint(`\`${name}\` returns nothing. Write \`return\` before its result.`);
    return canEnd(getChild(node, "body")) && createLikelyHint(onePathWithoutReturn);
  };
}

const checkAsync: Rule = (node, tree) =>
  !tree.hasServices &&
  isFunction(node) &&
  node["async"] === true &&
  createLikelyHint(
    "An `async` function returns a promise instead of its result, and nothing here waits for one. Remove `async` and `await`.",
  );

function getMutationTarget(node: Node): Node | null {
  if (node.type === "AssignmentExpression") return node["operator"] === "??=" ? null : getChild(node, "left"); // a cache
  if (node.type === "UpdateExpression") return getChild(node, "argument");
  return /^(push|add|pop|shift)$/.test(getMethodName(node)) ? getDescendant(node, "callee", "object") : null;
}

export const checkHiddenState: Rule = (node, tree) => {
  let target = getMutationTarget(node);
  // An assignment to `cache[key]` is often harmless.
  while (target?.type === "MemberExpression" && !target["computed"]) target = getChild(target, "object");
  const declaration = target && tree.findDeclaration(target);
  if (
    declaration === null ||
    getParent(declaration)?.type !== "VariableDeclarator" ||
    getAncestors(declaration).some(isFunction)
  )
    return null;
  const outermost = getAncestors(node).findLast(isFunction);
  if (outermost === undefined || getMethodName(getParent(outermost)) !== "") return null; // it runs only once, with the cell
  return createLikelyHint(
    `\`${getName(declaration)}\` is declared outside the function, so all nodes, runs and checks share this hidden state. Compute the result from the arguments, and return what must be remembered.`,
  );
};

export const functionRules = [checkTuple, checkMissingReturn, checkAsync];
