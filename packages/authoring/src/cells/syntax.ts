/** Finds the parts of a scene's source that its run does not keep. */
import type ts from "typescript";
import { loadCompiler } from "../types/load-compiler.ts";

export function syntaxOf(source: string, file = "scene.ts"): ts.Node[] {
  const { createSourceFile, ScriptTarget } = loadCompiler();
  return descendantsOf(createSourceFile(file, source, ScriptTarget.Latest, true));
}

export const descendantsOf = (node: ts.Node): ts.Node[] => [
  node,
  ...node.getChildren().flatMap(descendantsOf),
];

export const valuesOf = (key: string, syntax: readonly ts.Node[]) =>
  syntax
    .filter(loadCompiler().isPropertyAssignment)
    .filter(({ name }) => name.getText() === key)
    .map(({ initializer }) => initializer);

/** The key of a member, without quotes. */
export function keyOf({ name }: ts.NamedDeclaration): string {
  const { isIdentifier, isStringLiteralLike } = loadCompiler();
  return name && (isIdentifier(name) || isStringLiteralLike(name)) ? name.text : "";
}
