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
export function usesIn(source: CellSource): Use[] {
  const result = transpile(source);
  if (!result.ok) return [];
  const { code, cell } = result.transpiled;
  const lineAt = (offset: number) => code.slice(0, offset).split("\n").length;
  const linesOf = ({ start, end }: Node) => {
    const first = lineAt(start);
    return Array.from({ length: lineAt(end) - first + 1 }, (_, place) => first + place);
  };
  const useOf = (kind: Use["kind"], path: readonly string[], line: number, lines = [line]): Use => ({
    kind,
    name: path.join("."),
    cell: source.id,
    line,
    word: path.at(-1) ?? "",
    lines,
  });
  const nodes = nodesIn(parseBody(code));
  const calls = nodes.filter((node) => isNode(node["callee"]));
  const uses = [
    ...cell.references
      .filter(({ meaning }) => meaning === "value")
      .map(({ name, line }) => useOf("undefined", [name], line)),
    ...nodes
      .filter(isAbsentMember)
      .map((node) => useOf("undefined", pathOf(node), lineAt(node.end), linesOf(node))),
    ...calls.map((call) =>
      useOf("notFunction", pathOf(calleeOf(call)), lineAt(calleeOf(call).end), linesOf(call)),
    ),
  ];
  const ownErrors = new Set(calls.filter((call) => imitatesEngine(call, code)).flatMap(linesOf));
  return uses
    .map((use) => ({ ...use, lines: use.lines.filter((line) => !ownErrors.has(line)) }))
    .sort((a, b) => a.line - b.line);
}

const nodesIn = (node: Node): Node[] => [node, ...Object.values(node).flat().filter(isNode).flatMap(nodesIn)];

const calleeOf = (call: Node) => call["callee"] as Node;

/** Whether a call makes an error such as `new TypeError("callback is not a function")`. */
const imitatesEngine = (call: Node, code: string): boolean =>
  pathOf(calleeOf(call)).join(".").endsWith("Error") && code.slice(call.start, call.end).includes(" is not ");

const methods = new Set([...absentMethods.values()].flat());

/** Such as `text.localeCompare` or `globalThis.process`. */
function isAbsentMember(node: Node): boolean {
  if (node.type !== "MemberExpression") return false;
  const [last = "", owner] = pathOf(node).toReversed();
  return methods.has(last) || (owner === "globalThis" && absentGlobals.has(last));
}

/** The names at the end of an expression: ["headers", "get"] for `(await call()).headers.get`. */
function pathOf(node: Node): string[] {
  if (node.type === "Identifier") return [node["name"] as string];
  if (node.type !== "MemberExpression" || node["computed"] === true) return [];
  return [...pathOf(node["object"] as Node), (node["property"] as Node)["name"] as string];
}
