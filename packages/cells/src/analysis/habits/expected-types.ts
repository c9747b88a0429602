import { getChild, getChildren, getName, type Node } from "../syntax.ts";
import { isFunction, parseNodes, getOperator, getDescendant, findReturnedValues } from "./tree.ts";

type Insertion = { readonly at: number; readonly text: string };

/**
 * An answer whose functions have the parameter and result types of the exercise's initial code, wherever they have none.
 * A type check of it finds wrongly shaped results. All code stays on its line.
 */
export function addExpectedTypes(answer: string, start: string): string {
  const expected = findTopLevelFunctions(start);
  const insertions = [...findTopLevelFunctions(answer)].flatMap(([name, own]) => {
    const given = expected.get(name);
    return given === undefined || getChild(given, "typeParameters")
      ? []
      : findMissingTypes(own, answer, given, start);
  });
  // A type may need an import that the answer has removed with it.
  const before = findTypeNames(start);
  const now = findTypeNames(answer);
  const typed = insertions
    .filter(({ text }) => text.split(/\W+/).every((word) => !before.has(word) || now.has(word)))
    .sort((a, b) => b.at - a.at)
    .reduce((source, { at, text }) => source.slice(0, at) + text + source.slice(at), answer);
  return parseNodes(typed).length > 0 ? typed : answer;
}

/** The imported and declared types of a source. */
const findTypeNames = (source: string) =>
  new Set(
    parseNodes(source).flatMap((node) =>
      getChildren(node, node.type.startsWith("TS") ? "id" : "local").map(getName),
    ),
  );

/** The functions at the top level, except those in a variable with a type. */
export function findTopLevelFunctions(source: string): Map<string, Node> {
  const declared = parseNodes(source)
    .slice(0, 1)
    .flatMap((program) => getChildren(program, "body"))
    .map((statement) => getChild(statement, "declaration") ?? statement)
    .flatMap((statement) => [statement, ...getChildren(statement, "declarations")])
    .filter((node) => getDescendant(node, "id", "typeAnnotation") === null)
    .map((node) => [getName(getChild(node, "id")), getChild(node, "init") ?? node] as const);
  return new Map(declared.filter(([, value]) => isFunction(value)));
}

function findMissingTypes(own: Node, answer: string, given: Node, start: string): Insertion[] {
  const getText = (type: Node | null) => type && start.slice(type.start, type.end).replaceAll(/\s+/g, " ");
  const parameters = getChildren(own, "params");
  const expected = getChildren(given, "params");
  const closing = answer.indexOf(")", parameters.at(-1)?.end ?? own.start);
  if (closing < 0 || closing > getChild(own, "body")!.start || parameters.length > expected.length) return [];
  const insertions = parameters.flatMap((parameter, index) => {
    const text = getText(getChild(expected[index]!, "typeAnnotation"));
    return text === null || parameter.type !== "Identifier" || getChild(parameter, "typeAnnotation")
      ? []
      : [{ at: parameter.end, text }];
  });
  const text = getText(getChild(given, "returnType")) ?? inferResultType(given);
  return text === null || getChild(own, "returnType")
    ? insertions
    : [...insertions, { at: closing + 1, text }];
}

/** The result type of a function without an annotation, if it plainly returns a boolean or a number. */
function inferResultType(func: Node): string | null {
  const [result, ...more] = findReturnedValues(func);
  if (result === undefined || more.length > 0) return null;
  if (typeof result["value"] === "boolean" || /^([<>]=?|[!=]==)$/.test(getOperator(result)))
    return ": boolean";
  const parameter = getChildren(func, "params").find(
    (each) => getName(each) !== "" && getName(each) === getName(result),
  );
  const isNumber =
    typeof (getChild(result, "right") ?? result)["value"] === "number" ||
    getDescendant(parameter ?? null, "typeAnnotation", "typeAnnotation")?.type === "TSNumberKeyword";
  return isNumber ? ": number" : null;
}
