/** Finds the line that has made a call of a service, by the addresses in the text of the cells. No code runs. */
import { ancestorsOf, operatorOf, parentOf, type Tree, treeOf, valueOf } from "../habits/tree.ts";
import { child, children, nameOf, type Node } from "../syntax.ts";
import { usedNodes } from "./used-code.ts";
import { keyOf } from "./values.ts";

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
  const tree = treeOf(own, others);
  if (tree === null) return () => null;
  const calls = [...usedNodes(tree)].filter(({ type }) => type === "CallExpression");
  const fetches = calls.flatMap((call): Fetch[] => {
    const [target, options] = children(call, "arguments");
    if (target === undefined) return [];
    const address = addressOf(target, tree);
    const isFetch = nameOf(child(call, "callee")) === "fetch";
    if (!isFetch && !/^https?:/.test(address[0] ?? "")) return [];
    const { id, source } = chain.at(-1 - tree.programs.indexOf(ancestorsOf(call).at(-1)))!;
    const lines = {
      cell: id,
      line: call.loc.start.line,
      lastLine: source.slice(0, call.end).split("\n").length,
    };
    return [{ ...lines, address, method: isFetch && isKnown(address) ? methodIn(options) : null }];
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
  const longest = Math.max(...candidates.map(knownLength));
  const best = candidates.filter((fetch) => knownLength(fetch) === longest).sort((a, b) => a.line - b.line);
  if (best.length <= 1) return best[0] ?? null;
  // An answer may never come. Of equal calls in one cell, such as a try and its retry, the code reaches the next one.
  if (longest === 0 || best.some(({ cell }) => cell !== best[0]!.cell)) return null;
  return best.find(({ cell, line }) => cell !== before?.cell || line > before.line) ?? null;
}

const knownLength = ({ address }: Fetch) => address.join("").length;

const isKnown = (address: Address) => address.some((part) => part !== null);

function fits({ address, method }: Fetch, { host, request }: SentCall): boolean {
  const [sentMethod, path = ""] = request.split(" ");
  if (method !== null && method !== sentMethod) return false;
  const parts = address.map((part) => (part === null ? ".*" : escaped(withoutSpaces(part))));
  const pattern = new RegExp(`^${parts.join("")}/?$`, "i");
  return ["http", "https"].some((scheme) => pattern.test(`${scheme}://${host}${path}`));
}

const escaped = (text: string) => text.replace(/[^\w\s]/g, "\\$&");
const withoutSpaces = (text: string) => text.replaceAll(" ", "%20");

/** Constants are followed this far, which also ends a circle of them. */
const MOST_NAMES = 4;

function addressOf(node: Node, tree: Tree, names = 0): Address {
  const partsOf = (part: Node | null) => (part === null ? [null] : addressOf(part, tree, names));
  if (node.type === "Literal" && typeof node["value"] === "string") return [node["value"]];
  if (node.type === "BinaryExpression" && operatorOf(node) === "+")
    return [...partsOf(child(node, "left")), ...partsOf(child(node, "right"))];
  if (node.type === "TemplateLiteral")
    return children(node, "quasis").flatMap((quasi, place) => {
      const { cooked } = quasi["value"] as { readonly cooked: string };
      const expression = children(node, "expressions")[place];
      return [...(cooked === "" ? [] : [cooked]), ...(expression ? partsOf(expression) : [])];
    });
  const declaration = node.type === "Identifier" && names < MOST_NAMES ? tree.declarationOf(node) : null;
  const value = parentOf(parentOf(declaration))?.["kind"] === "const" ? valueOf(declaration) : null;
  return value === null ? [null] : addressOf(value, tree, names + 1);
}

/** Null if the text does not decide it. */
function methodIn(options: Node | undefined): string | null {
  if (options === undefined) return "GET";
  const entries = children(options, "properties");
  if (options.type !== "ObjectExpression" || entries.some((entry) => keyOf(entry) === null)) return null;
  const entry = entries.find((one) => keyOf(one) === "method");
  if (entry === undefined) return "GET";
  const method = child(entry, "value")!["value"];
  return typeof method === "string" ? method.toUpperCase() : null;
}
