// @ts-check
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parse } from "acorn";

/**
 * Makes browsers compile the modules of a page while they load it, outside of the main thread. A bundle is one call that gets all
 * its modules as functions. V8 compiles a function when it is first called, except a function in parentheses, which it compiles at
 * once because it expects an immediate call. The bundler writes these parentheses, and its minifier removes them.
 *
 * Each page calls most functions of React and Next while it starts. A comment asks V8 to compile all of them ahead.
 * @param {string} folder the bundles
 * @param {readonly string[]} ofEveryPage the names of the bundles that every page starts with
 */
export async function compileAhead(folder, ofEveryPage) {
  for (const name of await readdir(folder)) {
    if (!name.endsWith(".js")) continue;
    const file = join(folder, name);
    const script = await readFile(file, "utf8");
    const hinted = ofEveryPage.includes(name)
      ? `//# allFunctionsCalledOnLoad\n${withPlainSentinels(script)}`
      : script;
    await writeFile(file, withParentheses(hinted));
  }
}

/**
 * Puts each module's function of a bundle in parentheses. Returns other scripts unchanged.
 * @param {string} script
 */
export function withParentheses(script) {
  const places = parse(script, { ecmaVersion: "latest" })
    .body.flatMap((statement) => modulesOf(statement))
    .flatMap(({ start, end }) => (script[start - 1] === "(" ? [] : [start, end]));
  return [0, ...places]
    .map((from, i) => script.slice(from, places[i]) + (i === places.length ? "" : i % 2 === 0 ? "(" : ")"))
    .join("");
}

/**
 * Gives no stack to the errors that a module creates while it starts. React has five, which it throws and catches as signals. While
 * DevTools or Lighthouse watches a page, V8 parses the whole module again for such a stack, which triples the time of React's start.
 * @param {string} script
 */
export function withPlainSentinels(script) {
  const callees = parse(script, { ecmaVersion: "latest" })
    .body.flatMap((statement) => modulesOf(statement))
    .flatMap(({ body }) => (body.type === "BlockStatement" ? body.body : []))
    .flatMap((statement) => (statement.type === "VariableDeclaration" ? statement.declarations : []))
    .flatMap(({ init }) =>
      init?.type === "CallExpression" && init.arguments.length === 1 ? [init.callee] : [],
    )
    .filter((callee) => callee.type === "Identifier" && callee.name === "Error");
  return callees.reduceRight(
    (text, { start, end }) =>
      `${text.slice(0, start)}(message=>({__proto__:Error.prototype,message}))${text.slice(end)}`,
    script,
  );
}

/**
 * The functions in the list that a bundle is called with: `(globalThis.TURBOPACK||...).push([script, id, function, ...])`.
 * @param {import("acorn").Statement | import("acorn").ModuleDeclaration} statement
 */
function modulesOf(statement) {
  if (statement.type !== "ExpressionStatement" || statement.expression.type !== "CallExpression") return [];
  const [list] = statement.expression.arguments;
  if (list?.type !== "ArrayExpression") return [];
  return list.elements.flatMap((element) =>
    element?.type === "ArrowFunctionExpression" || element?.type === "FunctionExpression" ? [element] : [],
  );
}
