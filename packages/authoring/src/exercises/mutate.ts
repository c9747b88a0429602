/**
 * Small mechanical changes of an answer. Stryker's mutators do not fit: they never drop a single field or statement and never change
 * a number, and these are the mistakes that students make.
 */
import type ts from "typescript";
import { loadCompiler } from "../types/load-compiler.ts";

export type Mutant = {
  /** The whole changed source. */
  readonly text: string;
  readonly line: number;
  readonly column: number;
  /** Such as "without `result: true`". */
  readonly change: string;
};

/** Replaces a node, or removes it if `by` is null. `change` describes an edit for which the two texts would say too little. */
type Edit = { readonly node: ts.Node; readonly by: string | null; readonly change?: string };

const otherOperators: Readonly<Record<string, readonly string[]>> = {
  "<": ["<=", ">"],
  "<=": ["<", ">="],
  ">": [">=", "<"],
  ">=": [">", "<="],
  "===": ["!=="],
  "!==": ["==="],
  "==": ["!="],
  "!=": ["=="],
  "&&": ["||"],
  "||": ["&&"],
  "+": ["-"],
  "-": ["+"],
  "*": ["/"],
  "/": ["*"],
  "%": ["*"],
  "**": ["*"],
  "+=": ["-="],
  "-=": ["+="],
};

const otherMethods = new Map(
  Object.entries({ min: "max", max: "min", floor: "ceil", ceil: "floor", some: "every", every: "some" }),
);

/** The fields of a protocol that do not affect its runs. */
const cosmetic = new Set(["name", "view", "label", "explain"]);

/** All different mutants of a source, in the order of their positions. Types, imports and what the cell shows stay as they are. */
export function mutantsOf(source: string): Mutant[] {
  const t = loadCompiler();
  const file = t.createSourceFile("answer.ts", source, t.ScriptTarget.Latest, true);
  const mutants = new Map<string, Mutant>();
  const visit = (node: ts.Node): void => {
    if (t.isTypeNode(node) || t.isImportDeclaration(node) || isCosmetic(t, node)) return;
    const edits = [...editsOf(t, node), ...skippedSteps(t, node), ...sizeLimits(t, node)];
    for (const mutant of edits.map((edit) => apply(t, file, edit))) mutants.set(mutant.text, mutant);
    node.forEachChild(visit);
  };
  const isOutput = (node: ts.Statement) =>
    t.isExpressionStatement(node) &&
    !t.isBinaryExpression(node.expression) &&
    (node === file.statements.at(-1) || /^(show|console\.\w+)\(/.test(node.getText()));
  file.statements.filter((node) => !isOutput(node)).forEach(visit);
  mutants.delete(source);
  return [...mutants.values()].sort((a, b) => a.line - b.line || a.column - b.column);
}

const isCosmetic = (t: typeof ts, node: ts.Node): boolean =>
  t.isObjectLiteralElementLike(node) &&
  cosmetic.has(node.name?.getText() ?? "") &&
  t.isCallExpression(node.parent.parent) &&
  /^define[A-Z]/.test(node.parent.parent.expression.getText());

/** An error message may say anything, and renaming a field tests no more than dropping it. */
const isWording = (t: typeof ts, text: ts.StringLiteral): boolean =>
  t.findAncestor(text, t.isThrowStatement) !== undefined ||
  (t.isObjectLiteralElementLike(text.parent) && text.parent.name === text);

function editsOf(t: typeof ts, node: ts.Node): Edit[] {
  const to = (target: ts.Node, ...texts: readonly string[]) => texts.map((by) => ({ node: target, by }));
  const isItem = t.isObjectLiteralExpression(node.parent) || t.isArrayLiteralExpression(node.parent);
  const isStep = [t.isExpressionStatement, t.isReturnStatement, t.isBreakOrContinueStatement, t.isCaseClause];
  const edits: Edit[] = isItem || isStep.some((is) => is(node)) ? [{ node, by: null }] : [];

  if (t.isIfStatement(node)) edits.push(...to(node.expression, "true", "false"));
  else if (t.isConditionalExpression(node)) edits.push(...to(node.condition, "true", "false"));
  else if (t.isBinaryExpression(node)) {
    const operator = node.operatorToken.getText();
    edits.push(...to(node.operatorToken, ...(otherOperators[operator] ?? [])));
    if (["&&", "||", "??"].includes(operator)) {
      const left = node.left.getText();
      const right = node.right.getText();
      edits.push(
        { node, by: left, change: without(`${operator} ${right}`) },
        { node, by: right, change: without(`${left} ${operator}`) },
      );
    }
  } else if (t.isPrefixUnaryExpression(node)) edits.push(...to(node, node.operand.getText()));
  else if (t.isPropertyAccessExpression(node) && otherMethods.has(node.name.text))
    edits.push(...to(node.name, otherMethods.get(node.name.text)!));
  else if (t.isNumericLiteral(node)) edits.push(...to(node, ...otherNumbers(Number(node.text)).map(String)));
  else if (t.isStringLiteral(node) && !isWording(t, node)) edits.push(...to(node, '"other"'));
  else if (node.kind === t.SyntaxKind.TrueKeyword) edits.push(...to(node, "false"));
  else if (node.kind === t.SyntaxKind.FalseKeyword) edits.push(...to(node, "true"));
  return edits;
}

/** The result of these methods has the type of their object, so the code still runs without them. */
const refinements = new Set([
  "filter",
  "slice",
  "sort",
  "toSorted",
  "reverse",
  "toReversed",
  "catch",
  "finally",
]);

/** Uses a value without waiting for it, filtering it, rounding it, or the like. */
function skippedSteps(t: typeof ts, node: ts.Node): Edit[] {
  if (t.isAwaitExpression(node)) {
    const by = node.expression.getText();
    return [{ node, by, change: `${without("await")} before ${quote(by)}` }];
  }
  if (!t.isCallExpression(node) || !t.isPropertyAccessExpression(node.expression)) return [];
  const object = node.expression.expression.getText();
  if (refinements.has(node.expression.name.text))
    return [{ node, by: object, change: without(node.getText().slice(object.length).trim()) }];
  const operands = object === "Math" ? node.arguments.filter((each) => !t.isSpreadElement(each)) : [];
  return operands.map((operand) => ({ node, by: `(${operand.getText()})` }));
}

/** A test whose inputs are all this small cannot notice a limit. */
const mostItems = 5;

/** Limits a loop, a search or a growing list. */
function sizeLimits(t: typeof ts, node: ts.Node): Edit[] {
  const text = node.getText();
  // A label must stay directly before its loop.
  if (t.isIterationStatement(node, false) && !t.isLabeledStatement(node.parent)) {
    const head = text.slice(0, node.statement.getStart() - node.getStart());
    const tail = text.slice(node.statement.end - node.getStart());
    const body = `{ if (__left-- === 0) break; ${node.statement.getText()} }`;
    const by = `{ let __left = ${mostItems}; ${head}${body}${tail} }`;
    return [{ node, by, change: `with at most ${mostItems} turns of ${quote(head.trim())}` }];
  }
  const isSearched =
    t.isPropertyAccessExpression(node.parent) &&
    node.parent.expression === node &&
    ["some", "every"].includes(node.parent.name.text);
  const isGrowing =
    t.isArrayLiteralExpression(node) && node.elements.length > 1 && t.isSpreadElement(node.elements[0]!);
  if (!isSearched && !isGrowing) return [];
  const change = `with only the last ${mostItems} items of ${quote(text)}`;
  return [{ node, by: `${text}.slice(-${mostItems})`, change }];
}

/** A small integer is usually a count, where 1 matters. Other numbers are usually settings with a range of right values. */
const otherNumbers = (value: number): number[] =>
  Number.isInteger(value) && value < 10 ? [Math.abs(value - 1), value + 1] : [0, value * 10];

function apply(t: typeof ts, file: ts.SourceFile, { node, by, change }: Edit): Mutant {
  const start = node.getStart();
  const rest = file.text.slice(node.end);
  // A removed statement may be the body of an `if`, and a removed item takes its comma with it.
  const changed = by !== null ? by + rest : t.isStatement(node) ? `;${rest}` : rest.replace(/^\s*,/, "");
  const { line, character } = file.getLineAndCharacterOfPosition(start);
  return {
    text: file.text.slice(0, start) + changed,
    line: line + 1,
    column: character + 1,
    change:
      change ??
      (by === null ? without(node.getText()) : `with ${quote(by)} instead of ${quote(node.getText())}`),
  };
}

const without = (code: string) => `without ${quote(code)}`;

const quote = (code: string) => `\`${code.replace(/\s+/g, " ").replace(/^(.{70}).+/u, "$1…")}\``;
