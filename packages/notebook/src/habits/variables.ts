/** Variables that do not exist where the code uses them, or cannot change. */
import { child, children, nameOf, type Node, positionOf } from "../syntax.ts";
import { webNames } from "../web-names.ts";
import { fetchOption } from "./requests.ts";
import { memberOf } from "./signatures.ts";
import {
  ancestorsOf,
  certain,
  fieldOf,
  isFunction,
  isLabel,
  operatorOf,
  parentOf,
  partOf,
  type Rule,
  type Tree,
} from "./tree.ts";

const isUndeclared = (node: Node | null, tree: Tree): boolean =>
  node?.type === "Identifier" && tree.declarationOf(node) === null;

/** A page also has globals such as `status` and `name`, which cells lack. So only the capitalized ones count. */
const isGlobal = (name: string): boolean =>
  ["console", "globalThis", ...webNames].includes(name) || (/^[A-Z]/.test(name) && name in globalThis);

/** The statement that makes this name a `const`. `let` would not help with a name of another cell, so that has none. */
function constantOf(target: Node, tree: Tree): Node | null {
  const declaration = target.type === "Identifier" ? tree.declarationOf(target) : null;
  if (declaration === null || !tree.nodes.includes(declaration)) return null;
  const statement = ancestorsOf(declaration).find(
    ({ type }) => !/Pattern|Property|RestElement|Declarator/.test(type),
  );
  return statement?.["kind"] === "const" ? statement : null;
}

/** An argument may assign to a variable on purpose, but only to one that exists and can change. */
const keywordArgument: Rule = (node, tree) => {
  const call = parentOf(node);
  if (operatorOf(node) !== "=" || !children(call!, "arguments").includes(node)) return null;
  const keyword = child(node, "left")!;
  if (!isUndeclared(keyword, tree) && constantOf(keyword, tree) === null) return null;
  const name = nameOf(keyword);
  return certain(
    nameOf(child(call!, "callee")) === "fetch"
      ? `TypeScript has no keyword arguments. \`fetch\` takes its options in one object: \`fetch(url, { ${fetchOption(name)} })\`.`
      : `TypeScript has no keyword arguments. Leave out \`${name}=\`, and give the values in the order of the parameters.`,
  );
};

/** In Python, a variable belongs to its whole function. */
const outsideItsBlock: Rule = (node, tree) => {
  const name = nameOf(node);
  if (!isUndeclared(node, tree) || isLabel(node) || webNames.includes(name)) return null;
  if (/^TS(?!NonNull|As)/.test(parentOf(node)!.type)) return null;
  const func = ancestorsOf(node).find(isFunction);
  const inner = tree
    .named(name)
    .filter((other) => tree.nodes.includes(other) && other.start < node.start)
    .filter((other) => parentOf(other)!.type === "VariableDeclarator" && parentOf(other)!["id"] === other)
    .findLast((other) => ancestorsOf(other).find(isFunction) === func);
  return (
    inner !== undefined &&
    certain(
      `The \`${name}\` of line ${positionOf(inner).line} exists only in its own block. Use it there, or write \`let ${name};\` above that block, and only \`${name} = …\` inside.`,
    )
  );
};

const undeclaredName: Rule = (node, tree) => {
  const isLoop = /^For(In|Of)Statement$/.test(node.type);
  if (!isLoop && operatorOf(node) !== "=") return null;
  const left = child(node, "left")!;
  const unknown = [left, ...children(left, "elements")].find((target) => isUndeclared(target, tree));
  if (unknown === undefined) return null;
  const name = nameOf(unknown);
  if (isLoop) return certain(`Declare the variable of a loop: \`for (const ${name} of list)\`.`);
  if (isGlobal(name)) return null;
  return (
    outsideItsBlock(unknown, tree) ||
    certain(
      `There is no variable \`${name}\`. Check its spelling, or create it with \`const ${name} = …\`, or \`let ${name} = …\` if it changes.`,
    )
  );
};

const assignedConstant: Rule = (node, tree) => {
  if (node.type !== "AssignmentExpression" && node.type !== "UpdateExpression") return null;
  const target = child(node, "left") ?? child(node, "argument")!;
  const statement = constantOf(target, tree);
  return (
    statement !== null &&
    certain(
      `\`${nameOf(target)}\` is a \`const\`, so it cannot change. Declare it with \`let\` in line ${positionOf(statement).line}.`,
    )
  );
};

/** The compiler would suggest the class `Response`. */
const missingResponse: Rule = (node, tree) => {
  const name = nameOf(node);
  const field = parentOf(node)?.["object"] === node ? fieldOf(parentOf(node)) : "";
  if (!tree.hasServices || !isUndeclared(node, tree) || !/^(ok|status|json|text)$/.test(field)) return null;
  if (name === "Response")
    return (
      field !== "json" &&
      certain(
        `\`Response\` is a class, and has no \`${field}\`. Keep the answer of a call with \`const response = await fetch(…)\`, and read \`response.${field}\`.`,
      )
    );
  if (isGlobal(name)) return null;
  return certain(
    `There is no variable \`${name}\`. Check its spelling, or keep the answer of a call in it: \`const ${name} = await fetch(…)\`.`,
  );
};

const missingReceiver: Rule = (node, tree) => {
  const name = parentOf(node)!["callee"] === node ? nameOf(node) : "";
  // A global such as `fetch` needs no receiver.
  if (name === "" || webNames.includes(name)) return null;
  const owner = ancestorsOf(node)
    .filter(isFunction)
    .flatMap((func) => children(func, "params"))
    .find((parameter) => memberOf(parameter, name, tree) !== null);
  return (
    owner?.type === "Identifier" &&
    certain(`\`${name}\` belongs to \`${nameOf(owner)}\`. Write \`${nameOf(owner)}.${name}(…)\`.`)
  );
};

/** The hint on an assignment to a missing variable also explains its other uses. */
const isAssigned = (node: Node, tree: Tree): boolean =>
  tree.named(nameOf(node)).some((use) => partOf(parentOf(use), "left") === use && isWrite(use, tree));

const isWrite = (use: Node, tree: Tree): boolean =>
  isUndeclared(use, tree) && (operatorOf(parentOf(use)) === "=" || parentOf(use)!.type.startsWith("For"));

const assignment: Rule = (node, tree) =>
  keywordArgument(node, tree) || undeclaredName(node, tree) || assignedConstant(node, tree);

const reading: Rule = (node, tree) =>
  isUndeclared(node, tree) &&
  !isAssigned(node, tree) &&
  (outsideItsBlock(node, tree) || missingResponse(node, tree) || missingReceiver(node, tree));

export const variableRules = [assignment, reading];
