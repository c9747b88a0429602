/** Writes a winning play into the goal of a game, in the source of a cell. */
import { parseCell } from "./parse-cell.ts";
import { getChild, getChildren, getName, type Node, parseProgram } from "./syntax.ts";

/** The text of a button or a menu's item, or values of inputs. */
type Step = string | { readonly set: Readonly<Record<string, string | number | boolean>> };

export const formatSolution = (steps: readonly Step[]): string =>
  `solution: [${steps.map(formatStep).join(", ")}]`;

function formatStep(step: Step): string {
  if (typeof step === "string") return JSON.stringify(step);
  const values = Object.entries(step.set).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
  return `{ set: { ${values.join(", ")} } }`;
}

/** The source in which the goal with this text has this solution. Null if the cell writes no such goal, or several. */
export function insertSolution(source: string, text: string, steps: readonly Step[]): string | null {
  if (!parseCell(source).ok) return null;
  const goals = findGoals(parseProgram(source));
  const named = goals.filter((goal) => getGoalText(goal) === text);
  const computed = goals.filter((goal) => getGoalText(goal) === undefined);
  const [goal, other] = named.length > 0 ? named : computed;
  if (goal === undefined || other !== undefined) return null;

  const property = formatSolution(steps);
  if (goal.type === "Literal")
    return `${source.slice(0, goal.start)}{ text: ${goal["raw"]}, ${property} }${source.slice(goal.end)}`;
  const old = findProperty(goal, "solution");
  if (old !== undefined) return source.slice(0, old.start) + property + source.slice(old.end);
  const last = getChildren(goal, "properties").at(-1)!;
  const before = source.slice(source.lastIndexOf("\n", last.start) + 1, last.start);
  const [rest, comma = "", comment] = /^(\s*,)?([ \t]*(?:\/\/.*)?)(?=\n)/.exec(source.slice(last.end)) ?? [];
  if (rest === undefined || before.trim() !== "")
    return `${source.slice(0, last.end)}, ${property}${source.slice(last.end)}`;
  const line = `${comma || ","}${comment}\n${before}${property}${comma && ","}`;
  return source.slice(0, last.end) + line + source.slice(last.end + rest.length);
}

/** The objects and literals that are the value of a property `goal`, directly or through a variable. */
function findGoals(program: Node): Node[] {
  const nodes = [program];
  for (const node of nodes)
    for (const key of Object.keys(node)) for (const inner of getChildren(node, key)) nodes.push(inner);
  const values = nodes
    .filter((node) => getKey(node) === "goal")
    .map((node) => unwrapAssertions(getChild(node, "value")));
  const names = new Set(values.map(getName).filter((name) => name !== ""));
  const variables = nodes.filter(
    (node) => node.type === "VariableDeclarator" && names.has(getName(getChild(node, "id"))),
  );
  return [...values, ...variables.map((node) => unwrapAssertions(getChild(node, "init")))].filter(
    (node): node is Node =>
      node?.type === "Literal" ||
      (node?.type === "ObjectExpression" && getChildren(node, "properties").length > 0),
  );
}

/** An expression without `as` and `satisfies`. */
const unwrapAssertions = (node: Node | null): Node | null =>
  node !== null && /^TS(?:As|Satisfies)Expression$/.test(node.type)
    ? unwrapAssertions(getChild(node, "expression"))
    : node;

function getKey(node: Node): unknown {
  if (node.type !== "Property" || node["computed"]) return undefined;
  return getName(getChild(node, "key")) || getChild(node, "key")!["value"];
}

const findProperty = (object: Node, name: string) =>
  getChildren(object, "properties").findLast((one) => getKey(one) === name);

/** The text of a goal, if it is written as a literal. */
function getGoalText(goal: Node): unknown {
  const property = findProperty(goal, "text");
  const value = property ? getChild(property, "value") : goal;
  return value?.type === "Literal" ? value["value"] : undefined;
}
