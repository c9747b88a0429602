/** The places in a cell at which a name can be missing. */
import { isNode, type Node, parseBody } from "../locate/sites.ts";
import { absentGlobals, absentMethods } from "../realm/absent.ts";
import type { CellSource, CaughtName } from "../result.ts";
import { transpile } from "../transpile.ts";

export type Use = CaughtName & {
  /** The last part of the name. */
  readonly word: string;
  /** The lines that an engine may report for it. They exclude those on which the code makes such an error itself. */
  readonly lines: readonly number[];
};

/** The uses in the order of their lines. */
export function findUses(source: CellSource): Use[] {
  const result = transpile(source);
  if (!result.ok) return [];
  const { code, cell } = result.transpiled;
  const getLine = (offset: number) => code.slice(0, offset).split("\n").length;
  const getLines = ({ start, end }: Node) => {
    const first = getLine(start);
    return Array.from({ length: getLine(end) - first + 1 }, (_, place) => first + place);
  };
  const createUse = (kind: Use["kind"], path: readonly string[], line: number, lines = [line]): Use => ({
    kind,
    name: path.join("."),
    cell: source.id,
    line,
    word: path.at(-1) ?? "",
    lines,
  });
  const nodes = collectNodes(parseBody(code));
  const calls = nodes.filter((node) => isNode(node["callee"]));
  const uses = [
    ...cell.references
      .filter(({ meaning }) => meaning === "value")
      .map(({ name, line }) => createUse("undefined", [name], line)),
    ...nodes
      .filter(isAbsentMember)
      .map((node) => createUse("undefined", getMemberPath(node), getLine(node.end), getLines(node))),
    ...calls.map((call) =>
      createUse("notFunction", getMemberPath(getCallee(call)), getLine(getCallee(call).end), getLines(call)),
    ),
  ];
  const ownErrors = new Set(calls.filter((call) => imitatesEngine(call, code)).flatMap(getLines));
  return uses
    .map((use) => ({ ...use, lines: use.lines.filter((line) => !ownErrors.has(line)) }))
    .sort((a, b) => a.line - b.line);
}

const collectNodes = (node: Node): Node[] => [
  node,
  ...Object.values(node).flat().filter(isNode).flatMap(collectNodes),
];

const getCallee = (call: Node) => call["callee"] as Node;

/** Whether a call makes an error such as `new TypeError("callback is not a function")`. */
const imitatesEngine = (call: Node, code: string): boolean =>
  getMemberPath(getCallee(call)).join(".").endsWith("Error") &&
  code.slice(call.start, call.end).includes(" is not ");

const methods = new Set([...absentMethods.values()].flat());

/** Such as `text.localeCompare` or `globalThis.process`. */
function isAbsentMember(node: Node): boolean {
  if (node.type !== "MemberExpression") return false;
  const [last = "", owner] = getMemberPath(node).toReversed();
  return methods.has(last) || (owner === "globalThis" && absentGlobals.has(last));
}

/** The names at the end of an expression: ["headers", "get"] for `(await call()).headers.get`. */
function getMemberPath(node: Node): string[] {
  if (node.type === "Identifier") return [node["name"] as string];
  if (node.type !== "MemberExpression" || node["computed"] === true) return [];
  return [...getMemberPath(node["object"] as Node), (node["property"] as Node)["name"] as string];
}
