/** The compiler accepts a check such as `isDone && "It never ends."`, although no run can pass it. */
import type ts from "typescript";
import { descendantsOf, keyOf, syntaxOf, valuesOf } from "../cells/syntax.ts";
import { loadCompiler } from "../types/load-compiler.ts";

/** Whether the source shows that the check with this sentence can only fail. */
export function isNeverTrue(scene: string, sentence: string): boolean {
  const { isArrowFunction, isBlock, isObjectLiteralExpression, isPropertyAssignment, isReturnStatement } =
    loadCompiler();
  const results = valuesOf("checks", syntaxOf(scene))
    .filter(isObjectLiteralExpression)
    .flatMap(({ properties }) => properties.filter((check) => keyOf(check) === sentence))
    .map((check) => (isPropertyAssignment(check) ? check.initializer : check))
    .flatMap((check) => {
      if (isArrowFunction(check) && !isBlock(check.body)) return check.body;
      return descendantsOf(check).flatMap((node) => (isReturnStatement(node) && node.expression) || []);
    });
  return results.length > 0 && !results.some(mayBeTrue);
}

function mayBeTrue(node: ts.Expression): boolean {
  const compiler = loadCompiler();
  const { AmpersandAmpersandToken, FalseKeyword } = compiler.SyntaxKind;
  if (compiler.isParenthesizedExpression(node)) return mayBeTrue(node.expression);
  if (compiler.isConditionalExpression(node)) return mayBeTrue(node.whenTrue) || mayBeTrue(node.whenFalse);
  if (compiler.isBinaryExpression(node) && node.operatorToken.kind === AmpersandAmpersandToken)
    return mayBeTrue(node.right);
  return !compiler.isStringLiteral(node) && !compiler.isTemplateLiteral(node) && node.kind !== FalseKeyword;
}
