/** Common slips whose errors the compiler words in terms of types. The syntax around an error tells what was meant. */
import type ts from "typescript";
import { loadCompiler } from "./load-compiler.ts";

/** `at` and `message` replace those of the compiler. */
type Slip = { readonly hint: string; readonly message?: string; readonly at?: ts.Node };

export function slipBehind(checker: ts.TypeChecker, error: ts.Diagnostic): Slip | null {
  const node = nodeOf(error);
  if (node === null) return null;
  return inCheck(node, error) ?? thisInArrow(node) ?? missingAwait(error) ?? unknownKey(checker, node, error);
}

/** The innermost node at the start of an error. */
export function nodeOf({ file, start }: ts.Diagnostic): ts.Node | null {
  if (file === undefined || start === undefined) return null;
  const descend = (node: ts.Node): ts.Node =>
    node.forEachChild((child) => child.getStart(file) <= start && start < child.end && descend(child)) ||
    node;
  return descend(file);
}

const notAssignable = 2322;
const arrayMembers = ["length", "filter", "map", "every", "some", "find", "at"];

function inCheck(node: ts.Node, { code }: ts.Diagnostic): Slip | null {
  const ts = loadCompiler();
  const entry = ts.findAncestor(node, ({ parent }) => {
    const option = parent && ts.isObjectLiteralExpression(parent) && parent.parent;
    return Boolean(option && ts.isPropertyAssignment(option) && option.name.getText() === "checks");
  });
  if (entry === undefined) return null;
  const check = ts.isPropertyAssignment(entry) ? entry.initializer : entry;
  if (!ts.isArrowFunction(check) && !ts.isFunctionExpression(check) && !ts.isMethodDeclaration(check))
    return null;
  const { body, parameters } = check;
  if (body === undefined) return null;
  const name = parameters[0]?.name.getText();
  const isUsedAsList = (one: ts.Node): boolean | undefined =>
    ts.isPropertyAccessExpression(one) && one.expression.getText() === name
      ? arrayMembers.includes(one.name.text)
      : one.forEachChild(isUsedAsList);
  if (parameters.length === 1 && (name === "answers" || isUsedAsList(body)))
    return {
      at: parameters[0]!,
      message: "The first parameter of a check holds the states of the nodes, and the second the answers.",
      hint: `Write \`(_, ${name})\`.`,
    };
  const returns = (one: ts.Node): boolean | undefined =>
    ts.isReturnStatement(one) || (!ts.isFunctionLike(one) && one.forEachChild(returns));
  if (code !== notAssignable || node.parent !== entry || !ts.isBlock(body) || returns(body)) return null;
  return {
    message: "This check returns nothing, because its braces contain no `return`.",
    hint: "Write `return` before its result.",
  };
}

function thisInArrow(node: ts.Node): Slip | null {
  const ts = loadCompiler();
  if (node.kind !== ts.SyntaxKind.ThisKeyword) return null;
  const owner = ts.findAncestor(
    node,
    (one) => ts.isFunctionLike(one) && (!ts.isArrowFunction(one) || ts.isPropertyAssignment(one.parent)),
  );
  if (owner === undefined || !ts.isArrowFunction(owner) || !ts.isPropertyAssignment(owner.parent))
    return null;
  const name = owner.parent.name.getText();
  const isAsync = owner.modifiers !== undefined;
  return {
    at: owner.parent,
    message: `\`${name}\` is an arrow function, so its \`this\` is not the object.`,
    hint: `Make it a method: \`${isAsync ? "async " : ""}${name}(...) { ... }\`.`,
  };
}

/** The codes of "This condition will always return true since this promise is always defined" and "Did you forget to use 'await'?" */
const aboutAwait = [2801, 2773];

function missingAwait(error: ts.Diagnostic): Slip | null {
  const notes = [error, ...(error.relatedInformation ?? [])];
  if (!notes.some(({ code }) => aboutAwait.includes(code))) return null;
  return { hint: "This is a promise. Write `await` before it to get its value." };
}

const excessProperty = 2353;

function unknownKey(checker: ts.TypeChecker, node: ts.Node, { code }: ts.Diagnostic): Slip | null {
  const ts = loadCompiler();
  const literal = node.parent?.parent;
  if (code !== excessProperty || !literal || !ts.isObjectLiteralExpression(literal)) return null;
  const type = checker.getContextualType(literal);
  if (type === undefined) return null;
  const keys = (type.isUnion() ? type.types : [type])
    .filter((one) => one.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection))
    .filter((one) => !checker.isArrayLikeType(one))
    .flatMap((one) => one.getProperties().map(({ name }) => `\`${name}\``));
  return keys.length === 0 ? null : { hint: `The valid keys are ${[...new Set(keys)].join(", ")}.` };
}
