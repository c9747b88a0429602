/** States and queries of services have no types, so the compiler misses a typo in the name of a node, a field or a parameter. */
import { isRecord } from "@lightcone/base";
import { didYouMean } from "@lightcone/mdx";
import type { Execution } from "@lightcone/simulation";
import type ts from "typescript";
import type { Place } from "../cells/in-cell.ts";
import { descendantsOf, syntaxOf, valuesOf } from "../cells/syntax.ts";
import { loadCompiler } from "../types/load-compiler.ts";

type Use = Place & { readonly name: string; readonly isInSolution: boolean };

type Typo = Use & { readonly noun: string; readonly known: readonly string[] };

/** The names that a scene and its solution use without effect, and that resemble a known one. */
export function misspelledIn(scene: string, solution: string, run: Execution): Typo[] {
  const syntax = syntaxOf(scene);
  const read = fieldsOf(["query"], syntax);
  const sent = sentParameters([...syntax, ...syntaxOf(solution, "solution.ts")]);
  return [
    ...typosAmong(checkedNodes(syntax), "node", run.nodes),
    ...typosAmong(fieldsOf(["state", ...run.nodes], syntax), "state field", firstFields(syntax, run)),
    ...typosAmong(read, "request with the query parameter", namesOf(sent)),
    ...typosAmong(sent, "route that reads the query parameter", namesOf(read)),
  ];
}

const namesOf = (uses: readonly Use[]) => uses.map(({ name }) => name);

const typosAmong = (uses: readonly Use[], noun: string, known: readonly string[]): Typo[] =>
  uses
    .filter(({ name }) => !known.includes(name) && didYouMean(name, known) !== "")
    .map((use) => ({ ...use, noun, known }));

function useAt(node: ts.Node, name = node.getText()): Use {
  const file = node.getSourceFile();
  const { line, character } = file.getLineAndCharacterOfPosition(node.getStart());
  return { name, line: line + 1, column: character + 1, isInSolution: file.fileName === "solution.ts" };
}

/** The names in the first parameter of each check, as in `({ bank }) => ...`. */
function checkedNodes(syntax: readonly ts.Node[]): Use[] {
  const { isFunctionLike, isObjectBindingPattern, isPropertyAssignment } = loadCompiler();
  return valuesOf("checks", syntax)
    .flatMap(descendantsOf)
    .filter(isFunctionLike)
    .filter(({ parent }) => isPropertyAssignment(parent))
    .flatMap(({ parameters: [first] }) => first?.name ?? [])
    .filter(isObjectBindingPattern)
    .flatMap(({ elements }) => elements.map(({ propertyName, name }) => useAt(propertyName ?? name)));
}

/** The fields that the code takes from `bank`, `bank!` or `states.bank`, if that is among the owners. */
function fieldsOf(owners: readonly string[], syntax: readonly ts.Node[]): Use[] {
  const { isNonNullExpression, isPropertyAccessExpression } = loadCompiler();
  function lastNameOf(node: ts.Expression): string {
    if (isNonNullExpression(node)) return lastNameOf(node.expression);
    return isPropertyAccessExpression(node) ? node.name.text : node.getText();
  }
  return syntax
    .filter(isPropertyAccessExpression)
    .filter(({ expression }) => owners.includes(lastNameOf(expression)))
    .map(({ name }) => useAt(name));
}

/** A misspelled assignment adds a field to the later states, so only the first ones count. A run omits the hidden fields. */
function firstFields(syntax: readonly ts.Node[], { states, events }: Execution): string[] {
  const written = valuesOf("state", syntax)
    .filter(loadCompiler().isObjectLiteralExpression)
    .flatMap(({ properties }) => properties.flatMap(({ name }) => name?.getText() ?? []));
  const first = events.filter(({ before }) => before === null).map(({ after }) => states[after]);
  return [...written, ...first.flatMap((state) => (isRecord(state) ? Object.keys(state) : []))];
}

function sentParameters(syntax: readonly ts.Node[]): Use[] {
  const { isStringLiteral, isTemplateLiteralToken } = loadCompiler();
  return syntax
    .filter((node) => isStringLiteral(node) || isTemplateLiteralToken(node))
    .flatMap((node) => [...node.text.matchAll(/(?<=[?&])\w+(?==)/g)].map(([name]) => useAt(node, name)));
}
