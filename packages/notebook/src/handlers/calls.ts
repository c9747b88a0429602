/** Follows a handler into the functions that it surely calls, up to the first condition that the event does not decide. */
import { isFunction, nodesIn } from "../habits/tree.ts";
import { child, children, type Node } from "../syntax.ts";
import { branchOf, enteredBy, evaluate, type Scope, truthOf, type Written } from "./values.ts";

/** A function and those that it calls, callers first. */
export function functionsFrom(first: Written): Node[] {
  const entered = [first];
  for (const { node, scope } of entered) {
    const calls = expressionsIn(children(node, "body"), scope).flatMap((each) => callsIn(each, scope));
    for (const call of calls) {
      const next = enteredBy(call, scope);
      if (next !== null && entered.every((known) => known.node !== next.node)) entered.push(next);
    }
  }
  return entered.map(({ node }) => node);
}

/** The parts of these statements that surely run. */
function expressionsIn([first, ...rest]: readonly Node[], scope: Scope): Node[] {
  if (first === undefined || !scope.mayGoOn()) return [];
  switch (first.type) {
    case "BlockStatement":
      return expressionsIn([...children(first, "body"), ...rest], scope);
    case "VariableDeclaration":
      return [first, ...expressionsIn(rest, scope)];
    case "IfStatement": {
      const test = child(first, "test")!;
      const isTrue = truthOf(evaluate(test, scope));
      if (isTrue === null) return [test];
      return [
        test,
        ...expressionsIn([...children(first, isTrue ? "consequent" : "alternate"), ...rest], scope),
      ];
    }
    case "ReturnStatement":
    case "ExpressionStatement": // it may change a value that later conditions read
      return [first];
    default:
      return first.type.endsWith("Expression") ? [first] : [];
  }
}

const branches = ({ type }: Node) => type === "LogicalExpression" || type === "ConditionalExpression";
const maySkipParts = (node: Node) => isFunction(node) || /^(Chain|Assignment|Class)/.test(node.type);

function callsIn(expression: Node, scope: Scope): Node[] {
  return nodesIn(expression, (node) => !branches(node) && !maySkipParts(node)).flatMap((node) => {
    if (!branches(node)) return node.type === "CallExpression" ? [node] : [];
    const parts = new Set([child(node, "test") ?? child(node, "left"), branchOf(node, scope)]);
    return [...parts].flatMap((part) => (part === null ? [] : callsIn(part, scope)));
  });
}
