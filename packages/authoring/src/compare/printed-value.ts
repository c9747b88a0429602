import type { Expression } from "typescript";
import { loadCompiler } from "../types/load-compiler.ts";

/** The value that a text shows, if the whole text is a number, a boolean, a quoted word, a list or a record. Otherwise the text itself. */
export function readPrinted(text: string): unknown {
  // Only a number's own spelling counts, so that a hash such as 1e999 or 007 stays a text.
  if (text !== "NaN" && String(Number(text)) === text) return Number(text);
  if (/^(?:true|false|"\w+")$/.test(text)) return JSON.parse(text);
  if (!/^[[{]/.test(text)) return text;
  const ts = loadCompiler();
  const source = `(${text})`;
  if (ts.transpileModule(source, { reportDiagnostics: true }).diagnostics?.length) return text;
  const file = ts.createSourceFile("value.ts", source, ts.ScriptTarget.Latest);
  const valueOf = (node: Expression): unknown => {
    if (ts.isParenthesizedExpression(node)) return valueOf(node.expression);
    if (ts.isStringLiteral(node)) return node.text;
    if (ts.isArrayLiteralExpression(node)) return node.elements.map(valueOf);
    if (!ts.isObjectLiteralExpression(node)) return node.getText(file);
    return Object.fromEntries(
      node.properties
        .filter(ts.isPropertyAssignment)
        .map(({ name, initializer }) => [
          ts.isStringLiteral(name) ? name.text : name.getText(file),
          valueOf(initializer),
        ]),
    );
  };
  const [statement, ...others] = file.statements;
  return statement && others.length === 0 && ts.isExpressionStatement(statement)
    ? valueOf(statement.expression)
    : text;
}
