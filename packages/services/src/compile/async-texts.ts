/** The pieces of code that make an ordinary function behave like an async one. */
import { asyncGeneratorMark, asyncMark, helperName } from "./marks.ts";
import { boundBy, child, childrenOf, hoistedIn, isAsyncMethod, nameOf, type Node, uses } from "./tree.ts";

/** The texts around the body, and its first statement. An arrow function reads `this` only if it needs it, because that may throw. */
export function generatorAround(node: Node): { before: string; first: string; after: string } {
  const isArrow = node.type === "ArrowFunctionExpression";
  const isGenerator = node["generator"] === true;
  const hasSuper = uses(node, ({ type }) => type === "Super");
  const self = !isArrow || hasSuper || uses(node, ({ type }) => type === "ThisExpression") ? "this" : "null";
  const values = !isArrow || uses(node, (one) => nameOf(one) === "arguments") ? "arguments" : "null";
  const call = `return ${helperName}.${isGenerator ? "generate" : "run"}(${self},${values},`;
  const head = hasSuper ? `{__proto__:${helperName}.above((key)=>super[key]),*steps()` : "function*()";
  // A `var` with the name of a parameter begins with the parameter's value.
  const hoisted = hoistedIn(child(node, "body"));
  const repeated = (node["params"] as Node[])
    .flatMap(boundBy)
    .filter((name) => hoisted.includes(name))
    .join();
  return {
    before: `{${repeated && `const ${helperName}given=[${repeated}];`}${call}${head}`,
    first: repeated && `[${repeated}]=${helperName}given;`,
    after: `${hasSuper ? "}.steps" : ""})${isGenerator ? asyncGeneratorMark : asyncMark}`,
  };
}

/** The text before parameters that may throw. It moves them to an inner function, and keeps the outer one's `length`. */
export function entranceOf(node: Node): string {
  const parameters = node["params"] as Node[];
  const optional = parameters.findIndex(({ type }) => type === "AssignmentPattern" || type === "RestElement");
  const required = optional === -1 ? parameters : parameters.slice(0, optional);
  const names = [...required.map((_, place) => helperName + place), `...${helperName}rest`].join();
  return `${names})${node.type === "ArrowFunctionExpression" ? "=>" : ""}{return ${helperName}.enter([${names}],(`;
}

/** The statement that tags an async function, which `reference` names. */
export const tagOf = (reference: string, node: Node): string =>
  `${helperName}.tagFunction(${reference},${node["generator"] === true});`;

/** The members that tag the async methods of a class. Only a field can reach a private method. */
export function tagsOfClass(body: Node): string {
  const methods = childrenOf(body).filter(isAsyncMethod);
  if (methods.length === 0) return "";
  const fields = methods
    .filter((method) => child(method, "key").type === "PrivateIdentifier")
    .map((method) => {
      const name = child(method, "key")["name"] as string;
      return `${method["static"] === true ? "static " : ""}#${helperName}${name}=${tagOf(`this.#${name}`, child(method, "value"))}`;
    });
  return `static{${helperName}.tagMethods(this);${helperName}.tagMethods(this.prototype)}${fields.join("")}`;
}
