/** Variables that do not exist where the code uses them, or cannot change. */
import { getChild, getChildren, getName, type Node, getPosition } from "../syntax.ts";
import { webNames } from "../web-names.ts";
import { translateFetchOption } from "./requests.ts";
import { findMember } from "./signatures.ts";
import {
  getAncestors,
  createCertainHint,
  getFieldName,
  isFunction,
  isLabel,
  getOperator,
  getParent,
  getDescendant,
  type Rule,
  type Tree,
} from "./tree.ts";

const isUndeclared = (node: Node | null, tree: Tree): boolean =>
  node?.type === "Identifier" && tree.findDeclaration(node) === null;

/** A page also has globals such as `status` and `name`, which cells lack. So only the capitalized ones count. */
const isGlobal = (name: string): boolean =>
  ["console", "globalThis", ...webNames].includes(name) || (/^[A-Z]/.test(name) && name in globalThis);

/** The statement that makes this name a `const`. `let` would not help with a name of another cell, so that has none. */
function findConstDeclaration(target: Node, tree: Tree): Node | null {
  const declaration = target.type === "Identifier" ? tree.findDeclaration(target) : null;
  if (declaration === null || !tree.nodes.includes(declaration)) return null;
  const statement = getAncestors(declaration).find(
    ({ type }) => !/Pattern|Property|RestElement|Declarator/.test(type),
  );
  return statement?.["kind"] === "const" ? statement : null;
}

/** An argument may assign to a variable on purpose, but only to one that exists and can change. */
const checkKeywordArgument: Rule = (node, tree) => {
  const call = getParent(node);
  if (getOperator(node) !== "=" || !getChildren(call!, "arguments").includes(node)) return null;
  const keyword = getChild(node, "left")!;
  if (!isUndeclared(keyword, tree) && findConstDeclaration(keyword, tree) === null) return null;
  const name = getName(keyword);
  return createCertainHint(
    getName(getChild(call!, "callee")) === "fetch"
      ? `TypeScript has no keyword arguments. \`fetch\` takes its options in one object: \`fetch(url, { ${translateFetchOption(name)} })\`.`
      : `TypeScript has no keyword arguments. Leave out \`${name}=\`, and give the values in the order of the parameters.`,
  );
};

/** In Python, a variable belongs to its whole function. */
const checkBlockScope: Rule = (node, tree) => {
  const name = getName(node);
  if (!isUndeclared(node, tree) || isLabel(node) || webNames.includes(name)) return null;
  if (/^TS(?!NonNull|As)/.test(getParent(node)!.type)) return null;
  const func = getAncestors(node).find(isFunction);
  const inner = tree
    .named(name)
    .filter((other) => tree.nodes.includes(other) && other.start < node.start)
    .filter((other) => getParent(other)!.type === "VariableDeclarator" && getParent(other)!["id"] === other)
    .findLast((other) => getAncestors(other).find(isFunction) === func);
  return (
    inner !== undefined &&
    createCertainHint(
      `The \`${name}\` of line ${getPosition(inner).line} exists only in its own block. Use it there, or write \`let ${name};\` above that block, and only \`${name} = …\` inside.`,
    )
  );
};

const checkUndeclaredName: Rule = (node, tree) => {
  const isLoop = /^For(In|Of)Statement$/.test(node.type);
  if (!isLoop && getOperator(node) !== "=") return null;
  const left = getChild(node, "left")!;
  const unknown = [left, ...getChildren(left, "elements")].find((target) => isUndeclared(target, tree));
  if (unknown === undefined) return null;
  const name = getName(unknown);
  if (isLoop) return createCertainHint(`Declare the variable of a loop: \`for (const ${name} of list)\`.`);
  if (isGlobal(name)) return null;
  return (
    checkBlockScope(unknown, tree) ||
    createCertainHint(
      `There is no variable \`${name}\`. Check its spelling, or create it with \`const ${name} = …\`, or \`let ${name} = …\` if it changes.`,
    )
  );
};

const checkAssignedConstant: Rule = (node, tree) => {
  if (node.type !== "AssignmentExpression" && node.type !== "UpdateExpression") return null;
  const target = getChild(node, "left") ?? getChild(node, "argument")!;
  const statement = findConstDeclaration(target, tree);
  return (
    statement !== null &&
    createCertainHint(
      `\`${getName(target)}\` is a \`const\`, so it cannot change. Declare it with \`let\` in line ${getPosition(statement).line}.`,
    )
  );
};

/** The compiler would suggest the class `Response`. */
const checkMissingResponse: Rule = (node, tree) => {
  const name = getName(node);
  const field = getParent(node)?.["object"] === node ? getFieldName(getParent(node)) : "";
  if (!tree.hasServices || !isUndeclared(node, tree) || !/^(ok|status|json|text)$/.test(field)) return null;
  if (name === "Response")
    return (
      field !== "json" &&
      createCertainHint(
        `\`Response\` is a class, and has no \`${field}\`. Keep the answer of a call with \`const response = await fetch(…)\`, and read \`response.${field}\`.`,
      )
    );
  if (isGlobal(name)) return null;
  return createCertainHint(
    `There is no variable \`${name}\`. Check its spelling, or keep the answer of a call in it: \`const ${name} = await fetch(…)\`.`,
  );
};

const checkMissingReceiver: Rule = (node, tree) => {
  const name = getParent(node)!["callee"] === node ? getName(node) : "";
  // A global such as `fetch` needs no receiver.
  if (name === "" || webNames.includes(name)) return null;
  const owner = getAncestors(node)
    .filter(isFunction)
    .flatMap((func) => getChildren(func, "params"))
    .find((parameter) => findMember(parameter, name, tree) !== null);
  return (
    owner?.type === "Identifier" &&
    createCertainHint(`\`${name}\` belongs to \`${getName(owner)}\`. Write \`${getName(owner)}.${name}(…)\`.`)
  );
};

/** The hint on an assignment to a missing variable also explains its other uses. */
const isAssigned = (node: Node, tree: Tree): boolean =>
  tree
    .named(getName(node))
    .some((use) => getDescendant(getParent(use), "left") === use && isWrite(use, tree));

const isWrite = (use: Node, tree: Tree): boolean =>
  isUndeclared(use, tree) && (getOperator(getParent(use)) === "=" || getParent(use)!.type.startsWith("For"));

const checkAssignment: Rule = (node, tree) =>
  checkKeywordArgument(node, tree) || checkUndeclaredName(node, tree) || checkAssignedConstant(node, tree);

const checkRead: Rule = (node, tree) =>
  isUndeclared(node, tree) &&
  !isAssigned(node, tree) &&
  (checkBlockScope(node, tree) || checkMissingResponse(node, tree) || checkMissingReceiver(node, tree));

export const variableRules = [checkAssignment, checkRead];
