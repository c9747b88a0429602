/** Finds the line that has made a call of a service, by the addresses in the text of the cells. No code runs. */
import {
  getAncestors,
  getOperator,
  getParent,
  type Tree,
  parseTree,
  getInitialValue,
} from "../habits/tree.ts";
import { getChild, getChildren, getName, type Node } from "../syntax.ts";
import { findUsedNodes } from "./used-code.ts";
import { getKey } from "./values.ts";

/** Lines of a cell, counted from 1. */
export type CellLines = { readonly cell: string; readonly line: number; readonly lastLine: number };

type Place = Pick<CellLines, "cell" | "line">;

export type SentCall = {
  readonly host: string;
  /** The method and the path, such as "GET /users/7". */
  readonly request: string;
  /** The `await` that the sender resumed before it made the call, and the one that the answer has resumed. */
  readonly before: Place | null;
  readonly awaitedAt: Place | null;
};

/** The texts of an address, with null for each part that only a run knows. */
type Address = readonly (string | null)[];

/** A `fetch`, or the call of another function with an address, which passes it on. */
type Fetch = CellLines & { readonly address: Address; readonly method: string | null };

/** Reads the cells of a run, the one that shows it last. If the text leaves a doubt about a call, the result gives null. */
export function readFetches(
  chain: readonly { readonly id: string; readonly source: string }[],
): (call: SentCall) => CellLines | null {
  const [own = "", ...others] = chain.map(({ source }) => source).reverse();
  const tree = parseTree(own, others);
  if (tree === null) return () => null;
  const calls = [...findUsedNodes(tree)].filter(({ type }) => type === "CallExpression");
  const fetches = calls.flatMap((call): Fetch[] => {
    const [target, options] = getChildren(call, "arguments");
    if (target === undefined) return [];
    const address = readAddress(target, tree);
    const isFetch = getName(getChild(call, "callee")) === "fetch";
    if (!isFetch && !/^https?:/.test(address[0] ?? "")) return [];
    const { id, source } = chain.at(-1 - tree.programs.indexOf(getAncestors(call).at(-1)))!;
    const lines = {
      cell: id,
      line: call.loc.start.line,
      lastLine: source.slice(0, call.end).split("\n").length,
    };
    return [{ ...lines, address, method: isFetch && isKnown(address) ? readMethod(options) : null }];
  });
  return (call) => {
    const found = chooseAmong(
      fetches.filter((fetch) => fits(fetch, call)),
      call,
    );
    return found && { cell: found.cell, line: found.line, lastLine: found.lastLine };
  };
}

function chooseAmong(fitting: readonly Fetch[], { before, awaitedAt }: SentCall): Fetch | null {
  const known = fitting.filter(({ address }) => isKnown(address));
  const candidates = known.length > 0 ? known : fitting;
  const awaited = candidates.filter(
    ({ cell, line, lastLine }) =>
      cell === awaitedAt?.cell && line <= awaitedAt.line && awaitedAt.line <= lastLine,
  );
  if (awaited.length > 0) return awaited[0]!;
  const longest = Math.max(...candidates.map(measureKnownLength));
  const best = candidates
    .filter((fetch) => measureKnownLength(fetch) === longest)
    .sort((a, b) => a.line - b.line);
  if (best.length <= 1) return best[0] ?? null;
  // An answer may never come. Of equal calls in one cell, such as a try and its retry, the code reaches the next one.
  if (longest === 0 || best.some(({ cell }) => cell !== best[0]!.cell)) return null;
  return best.find(({ cell, line }) => cell !== before?.cell || line > before.line) ?? null;
}

const measureKnownLength = ({ address }: Fetch) => address.join("").length;

const isKnown = (address: Address) => address.some((part) => part !== null);

function fits({ address, method }: Fetch, { host, request }: SentCall): boolean {
  const [sentMethod, path = ""] = request.split(" ");
  if (method !== null && method !== sentMethod) return false;
  const parts = address.map((part) => (part === null ? ".*" : escapePattern(encodeSpaces(part))));
  const pattern = new RegExp(`^${parts.join("")}/?$`, "i");
  return ["http", "https"].some((scheme) => pattern.test(`${scheme}://${host}${path}`));
}

const escapePattern = (text: string) => text.replace(/[^\w\s]/g, "\\$&");
const encodeSpaces = (text: string) => text.replaceAll(" ", "%20");

/** Constants are followed this far, which also ends a circle of them. */
const MOST_NAMES = 4;

function readAddress(node: Node, tree: Tree, names = 0): Address {
  const readParts = (part: Node | null) => (part === null ? [null] : readAddress(part, tree, names));
  if (node.type === "Literal" && typeof node["value"] === "string") return [node["value"]];
  if (node.type === "BinaryExpression" && getOperator(node) === "+")
    return [...readParts(getChild(node, "left")), ...readParts(getChild(node, "right"))];
  if (node.type === "TemplateLiteral")
    return getChildren(node, "quasis").flatMap((quasi, place) => {
      const { cooked } = quasi["value"] as { readonly cooked: string };
      const expression = getChildren(node, "expressions")[place];
      return [...(cooked === "" ? [] : [cooked]), ...(expression ? readParts(expression) : [])];
    });
  const declaration = node.type === "Identifier" && names < MOST_NAMES ? tree.findDeclaration(node) : null;
  const value = getParent(getParent(declaration))?.["kind"] === "const" ? getInitialValue(declaration) : null;
  return value === null ? [null] : readAddress(value, tree, names + 1);
}

/** Null if the text does not decide it. */
function readMethod(options: Node | undefined): string | null {
  if (options === undefined) return "GET";
  const entries = getChildren(options, "properties");
  if (options.type !== "ObjectExpression" || entries.some((entry) => getKey(entry) === null)) return null;
  const entry = entries.find((one) => getKey(one) === "method");
  if (entry === undefined) return "GET";
  const method = getChild(entry, "value")!["value"];
  return typeof method === "string" ? method.toUpperCase() : null;
}
