/** The pieces of code that make an ordinary function behave like an async one. */
import { asyncGeneratorMark, asyncMark, helperName } from "./marks.ts";
import { boundBy, child, childrenOf, hoistedIn, isAsyncMethod, nameOf, type Node, uses } from "./tree.ts";

/** The texts around the body, and its first statement. An arrow function reads `this` only if it needs it, because that may throw. */
export function generatorAround(node: Node): { before: string; first: string; after: string } {
  const isArrow = node.type === "ArrowFunctionExpression";
  const isGenerator = node["generator"] === true;
  const hasSuper = uses(node, ({ type }) => type === "Super");
  const self = !isArrow || hasSuper || uses(node, ({ type }) => type === "ThisExpression") ? "this" : "null";
  const { values, names, before, first } = canPassParameters(node) ? passed(node) : captured(node);
  const call = `return ${helperName}.${isGenerator ? "generate" : "run"}(${self},${values},`;
  const head = hasSuper ? `{__proto__:${helperName}.above((key)=>super[key]),*steps` : "function*";
  return {
    before: `{${before}${call}${head}(${names})`,
    first,
    after: `${hasSuper ? "}.steps" : ""})${isGenerator ? asyncGeneratorMark : asyncMark}`,
  };
}

/** How a generator gets the parameters: its arguments, its own parameters, and the statements before it and at its start. */
type Handover = {
  readonly values: string;
  readonly names: string;
  readonly before: string;
  readonly first: string;
};

const variablesOf = (node: Node): string[] => (node["params"] as Node[]).flatMap(boundBy);

/** The generator's copies of the parameters would differ from those that `arguments` or a function in a default value sees. */
const canPassParameters = (node: Node): boolean =>
  !uses(node, (one) => nameOf(one) === "arguments") &&
  !(node["params"] as Node[]).some((parameter) => uses(parameter, ({ type }) => /Function|Class/.test(type)));

/** V8 keeps what a generator function has captured until its next full collection. A captured request would keep its whole run. */
function passed(node: Node): Handover {
  const names = variablesOf(node).join();
  return { values: `[${names}]`, names, before: "", first: "" };
}

function captured(node: Node): Handover {
  const readsArguments =
    node.type !== "ArrowFunctionExpression" || uses(node, (one) => nameOf(one) === "arguments");
  // A `var` with the name of a parameter begins with the parameter's value.
  const hoisted = hoistedIn(child(node, "body"));
  const repeated = variablesOf(node)
    .filter((name) => hoisted.includes(name))
    .join();
  return {
    values: readsArguments ? "arguments" : "null",
    names: "",
    before: repeated && `const ${helperName}given=[${repeated}];`,
    first: repeated && `[${repeated}]=${helperName}given;`,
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
