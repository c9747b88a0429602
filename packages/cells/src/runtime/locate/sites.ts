import { parse } from "acorn";
import { absentGlobals } from "../realm/absent.ts";

/** An expression that may run code of the library. All numbers are offsets in the code. */
export type Site = {
  readonly start: number;
  readonly end: number;
  /** The position that V8 and Firefox report for it: the name after the last dot, or else its start. */
  readonly at: number;
  /** The start of the function that contains it; -1 at the top level. */
  readonly owner: number;
};

export type Node = { readonly type: string; readonly start: number; readonly end: number } & Record<
  string,
  unknown
>;

/**
 * The calls, property reads and absent globals in the body of a function. Each can become the argument of another call
 * without a change in its meaning. Outer sites come before inner ones.
 */
export function findSites(code: string): Site[] {
  const sites: Site[] = [];
  const visit = (node: Node, role: string, isLink: boolean, owner = -1) => {
    if (!isLink && isSite(node, role))
      sites.push({ start: node.start, end: node.end, at: getReportedOffset(node), owner });
    for (const [key, value] of Object.entries(node)) {
      // The links of `a?.b.c()` stay together, because `?.` skips them all. In `new a.b.C()`, a call would end the name.
      const begins = node.type === "ChainExpression" || (node.type === "NewExpression" && key === "callee");
      const continues = begins || (isLink && ["object", "callee", "tag"].includes(key));
      const name = node["operator"] === "delete" ? "delete" : `${node.type}.${key}`;
      for (const child of [value].flat().filter(isNode))
        visit(child, name, continues, node.type.includes("Function") ? node.start : owner);
    }
  };
  visit(parseBody(code), "", false);
  return sites;
}

/** The syntax tree of the body of a JavaScript function. */
export const parseBody = (code: string): Node =>
  parse(code, { ecmaVersion: "latest", allowReturnOutsideFunction: true }) as unknown as Node;

export const isNode = (value: unknown): value is Node =>
  typeof value === "object" && value !== null && typeof (value as Node).type === "string";

/** The roles in which only the value of an expression counts. A callee also gives `this`, and a target is assigned to. */
const valueRole =
  /\.(?:arguments|body|discriminant|expression|expressions|init|object|right|test|consequent|alternate)$|^(?:Return|Throw|Spread|Unary)\w+\.argument$|^(?:Binary|Logical)Expression\.left$|^ArrayExpression\./;

function isSite(node: Node, role: string): boolean {
  if (node.type === "CallExpression" || node.type === "NewExpression") return true;
  const isAbsent = node.type === "Identifier" && absentGlobals.has(node["name"] as string);
  const isRead = isAbsent || node.type === "MemberExpression" || node.type === "ChainExpression";
  return isRead && valueRole.test(role);
}

function getReportedOffset(node: Node): number {
  if (node.type === "ChainExpression") return getReportedOffset(node["expression"] as Node);
  if (node.type === "CallExpression") return getReportedOffset(node["callee"] as Node);
  return node.type === "MemberExpression" ? (node["property"] as Node).start : node.start;
}
