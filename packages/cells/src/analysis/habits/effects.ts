/** An effect is only a value. It does nothing unless a handler returns it. */
import { getChild, getName, type Node } from "../syntax.ts";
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
  type Tree,
  findUses,
  getInitialValue,
} from "./tree.ts";

const isEffectsCall = (node: Node | null) => getName(getDescendant(node, "callee")) === "effects";
const usualNames = /^(send|broadcast|setTimer|cancelTimer|sync|reply|refuse|redirect)$/;

/** The name of the function, if this is a call that creates an effect; otherwise an empty string. */
function getEffectName(node: Node, tree: Tree): string {
  if (node.type !== "CallExpression") return "";
  const callee = getChild(node, "callee")!;
  const declaration = tree.findDeclaration(getChild(callee, "object") ?? callee);
  if (callee.type === "MemberExpression")
    return isEffectsCall(getInitialValue(declaration)) ? getMethodName(node) : "";
  const parent = getParent(declaration);
  const isEffect =
    parent?.type === "ImportSpecifier"
      ? usualNames.test(getName(callee))
      : parent?.type === "Property" && isEffectsCall(getDescendant(getParent(getParent(parent)), "init"));
  return isEffect ? getName(callee) : "";
}

/** Whether nothing reads the value of an expression in a function. A cell shows values at its top level. */
function isDiscarded(node: Node, tree: Tree): boolean {
  const parent = getParent(node)!;
  if (/^(Array|Conditional|Logical|Await)Expression$|^SpreadElement$/.test(parent.type))
    return parent["test"] !== node && isDiscarded(parent, tree);
  if (parent.type === "ArrowFunctionExpression") {
    const call = getParent(parent)!;
    return (
      getMethodName(call) === "forEach" ||
      (/^(map|flatMap)$/.test(getMethodName(call)) && isDiscarded(call, tree))
    );
  }
  if (parent.type === "ExpressionStatement") return getAncestors(node).some(isFunction);
  const variable =
    getMethodName(parent) === "push"
      ? tree.findDeclaration(getDescendant(parent, "callee", "object")!)
      : getChild(parent, "id");
  const value = getInitialValue(variable);
  if (variable?.type !== "Identifier" || (value !== node && value?.type !== "ArrayExpression")) return false;
  const isPush = (use: Node) => getName(getDescendant(getParent(use), "property")) === "push";
  return getAncestors(variable).some(isFunction) && findUses(variable, tree).every(isPush);
}

const checkUnreturnedEffect: Rule = (node, tree) => {
  const name = getEffectName(node, tree);
  if (name === "" || !isDiscarded(node, tree)) return null;
  const variable = getName(getDescendant(getParent(node), "id"));
  if (variable !== "")
    return createCertainHint(
      `\`${variable}\` is never returned, so this \`${name}(…)\` does nothing. Delete it, or add \`${name === "broadcast" ? "..." : ""}${variable}\` to the list that the handler returns.`,
    );
  const state = getAncestors(node).some((outer) => getName(getChild(outer, "callee")) === "drafting")
    ? ""
    : "state, ";
  return createCertainHint(
    `\`${name}(…)\` only creates an effect, and this one is never returned, so nothing happens. Write \`return [${state}${name === "broadcast" ? "..." : ""}${name}(…)]\`.`,
  );
};

const checkIgnoredResult: Rule = (node, tree) => {
  if (
    node.type !== "CallExpression" ||
    getParent(node)!.type !== "ExpressionStatement" ||
    !isDiscarded(node, tree)
  )
    return null;
  const callee = getChild(node, "callee")!;
  const declaration = tree.findDeclaration(callee);
  if (getName(getDescendant(getParent(declaration), "imported")) === "produce")
    return createCertainHint(
      "`produce` returns a changed copy, which is not used here. Write `const next = produce(…)`.",
    );
  const called = getInitialValue(declaration);
  if (called === null || !isFunction(called)) return null;
  const parts = findReturnedValues(called).flatMap((result) =>
    collectNodes(result, (part) => part.type !== "CallExpression" || /map$/i.test(getMethodName(part))),
  );
  return (
    parts.some((part) => getEffectName(part, tree) !== "") &&
    createLikelyHint(
      `\`${getName(callee)}\` returns effects, but this call drops them. They happen only if the handler returns them.`,
    )
  );
};

export const effectRules = [checkUnreturnedEffect, checkIgnoredResult];
