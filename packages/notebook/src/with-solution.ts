/** Writes a winning play into the goal of a game, in the source of a cell. */
import { parseCell } from "./parse-cell.ts";
import { child, children, nameOf, type Node, parseProgram } from "./syntax.ts";

/** The text of a button or a menu's item, or values of inputs. */
type Step = string | { readonly set: Readonly<Record<string, string | number | boolean>> };

export const solutionProperty = (steps: readonly Step[]): string =>
  `solution: [${steps.map(stepCode).join(", ")}]`;

function stepCode(step: Step): string {
  if (typeof step === "string") return JSON.stringify(step);
  const values = Object.entries(step.set).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
  return `{ set: { ${values.join(", ")} } }`;
}

/** The source in which the goal with this text has this solution. Null if the cell writes no such goal, or several. */
export function withSolution(source: string, text: string, steps: readonly Step[]): string | null {
  if (!parseCell(source).ok) return null;
  const goals = goalsIn(parseProgram(source));
  const named = goals.filter((goal) => textOf(goal) === text);
  const computed = goals.filter((goal) => textOf(goal) === undefined);
  const [goal, other] = named.length > 0 ? named : computed;
  if (goal === undefined || other !== undefined) return null;

  const property = solutionProperty(steps);
  if (goal.type === "Literal")
    return `${source.slice(0, goal.start)}{ text: ${goal["raw"]}, ${property} }${source.slice(goal.end)}`;
  const old = propertyOf(goal, "solution");
  if (old !== undefined) return source.slice(0, old.start) + property + source.slice(old.end);
  const last = children(goal, "properties").at(-1)!;
  const before = source.slice(source.lastIndexOf("\n", last.start) + 1, last.start);
  const [rest, comma = "", comment] = /^(\s*,)?([ \t]*(?:\/\/.*)?)(?=\n)/.exec(source.slice(last.end)) ?? [];
  if (rest === undefined || before.trim() !== "")
    return `${source.slice(0, last.end)}, ${property}${source.slice(last.end)}`;
  const line = `${comma || ","}${comment}\n${before}${property}${comma && ","}`;
  return source.slice(0, last.end) + line + source.slice(last.end + rest.length);
}

/** The objects and literals that are the value of a property `goal`, directly or through a variable. */
function goalsIn(program: Node): Node[] {
  const nodes = [program];
  for (const node of nodes)
    for (const key of Object.keys(node)) for (const inner of children(node, key)) nodes.push(inner);
  const values = nodes.filter((node) => keyOf(node) === "goal").map((node) => bare(child(node, "value")));
  const names = new Set(values.map(nameOf).filter((name) => name !== ""));
  const variables = nodes.filter(
    (node) => node.type === "VariableDeclarator" && names.has(nameOf(child(node, "id"))),
  );
  return [...values, ...variables.map((node) => bare(child(node, "init")))].filter(
    (node): node is Node =>
      node?.type === "Literal" ||
      (node?.type === "ObjectExpression" && children(node, "properties").length > 0),
  );
}

/** An expression without `as` and `satisfies`. */
const bare = (node: Node | null): Node | null =>
  node !== null && /^TS(?:As|Satisfies)Expression$/.test(node.type) ? bare(child(node, "expression")) : node;

function keyOf(node: Node): unknown {
  if (node.type !== "Property" || node["computed"]) return undefined;
  return nameOf(child(node, "key")) || child(node, "key")!["value"];
}

const propertyOf = (object: Node, name: string) =>
  children(object, "properties").findLast((one) => keyOf(one) === name);

/** The text of a goal, if it is written as a literal. */
function textOf(goal: Node): unknown {
  const property = propertyOf(goal, "text");
  const value = property ? child(property, "value") : goal;
  return value?.type === "Literal" ? value["value"] : undefined;
}
