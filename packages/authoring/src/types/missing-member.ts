/** A member that a value lacks, although another module defines the same name with that member. */
import type ts from "typescript";
import { loadCompiler } from "./load-compiler.ts";
import { nodeOf } from "./slips.ts";

export type MissingMember = {
  /** The name of the value, or of its class. */
  readonly owner: string;
  readonly member: string;
  /** The ids of the modules in which the owner has the member. */
  readonly foundIn: readonly string[];
  /** The value is a class whose instances have the member. */
  readonly lacksNew: boolean;
};

const noSuchProperty = [2339, 2551];

export function missingMember(
  program: ts.Program,
  modules: readonly { readonly id: string; readonly path: string }[],
  error: ts.Diagnostic,
): MissingMember | null {
  const ts = loadCompiler();
  const access = noSuchProperty.includes(error.code) && nodeOf(error)?.parent;
  if (!access || !ts.isPropertyAccessExpression(access)) return null;
  const checker = program.getTypeChecker();
  const member = access.name.text;
  const hasMember = (type: ts.Type) => type.getProperty(member) !== undefined;
  const type = checker.getTypeAtLocation(access.expression);
  const lacksNew = type.getConstructSignatures().some((one) => hasMember(one.getReturnType()));
  const written = access.expression.getText();
  const className = type.getSymbol()?.name;
  for (const owner of className === undefined ? [written] : [written, className]) {
    const foundIn = modules.flatMap(({ id, path }) => {
      const symbol = checker.resolveName(owner, program.getSourceFile(path), ts.SymbolFlags.Value, true);
      if (symbol === undefined) return [];
      const isInstance = owner !== written;
      const own = isInstance ? checker.getDeclaredTypeOfSymbol(symbol) : checker.getTypeOfSymbol(symbol);
      return hasMember(own) ? id : [];
    });
    if (foundIn.length > 0) return { owner, member, foundIn, lacksNew };
  }
  return null;
}
