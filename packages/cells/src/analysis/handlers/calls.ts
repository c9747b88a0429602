/** Follows a handler into the functions that it surely calls, up to the first condition that the event does not decide. */
import { isFunction, collectNodes } from "../habits/tree.ts";
import { getChild, getChildren, type Node } from "../syntax.ts";
import { selectBranch, resolveCallee, evaluate, type Scope, toBoolean, type Written } from "./values.ts";

/** A function and those that it calls, callers first. */
export function findCalledFunctions(first: Written): Node[] {
  const entered = [first];
  for (const { node, scope } of entered) {
    const calls = findExecutedExpressions(getChildren(node, "body"), scope).flatMap((each) =>
      findCalls(each, scope),
    );
    for (const call of calls) {
      const next = resolveCallee(call, scope);
      if (next !== null && entered.every((known) => known.node !== next.node)) entered.push(next);
    }
  }
  return entered.map(({ node }) => node);
}

/** The parts of these statements that surely run. */
function findExecutedExpressions([first, ...rest]: readonly Node[], scope: Scope): Node[] {
  if (first === undefined || !scope.mayGoOn()) return [];
  switch (first.type) {
    case "BlockStatement":
      return findExecutedExpressions([...getChildren(first, "body"), ...rest], scope);
    case "VariableDeclaration":
      return [first, ...findExecutedExpressions(rest, scope)];
    case "IfStatement": {
      const test = getChild(first, "test")!;
      const isTrue = toBoolean(evaluate(test, scope));
      if (isTrue === null) return [test];
      return [
        test,
        ...findExecutedExpressions(
          [...getChildren(first, isTrue ? "consequent" : "alternate"), ...rest],
          scope,
        ),
      ];
    }
    case "ReturnStatement":
    case "ExpressionStatement": // it may change a value that later conditions read
      return [first];
    default:
      return first.type.endsWith("Expression") ? [first] : [];
  }
}

const isBranching = ({ type }: Node) => type === "LogicalExpression" || type === "ConditionalExpression";
const maySkipParts = (node: Node) => isFunction(node) || /^(Chain|Assignment|Class)/.test(node.type);

function findCalls(expression: Node, scope: Scope): Node[] {
  return collectNodes(expression, (node) => !isBranching(node) && !maySkipParts(node)).flatMap((node) => {
    if (!isBranching(node)) return node.type === "CallExpression" ? [node] : [];
    const parts = new Set([getChild(node, "test") ?? getChild(node, "left"), selectBranch(node, scope)]);
    return [...parts].flatMap((part) => (part === null ? [] : findCalls(part, scope)));
  });
}
