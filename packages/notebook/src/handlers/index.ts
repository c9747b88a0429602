/** Finds the functions of cells that an event has run. */
import { ancestorsOf, parentOf, treeOf } from "../habits/tree.ts";
import { child, children, nameOf, type Node } from "../syntax.ts";
import { functionsFrom } from "./calls.ts";
import type { CellLines } from "./fetches.ts";
import { onlyCallOf, usedNodes } from "./used-code.ts";
import {
  absent,
  called,
  dataOf,
  evaluate,
  fieldIn,
  keyOf,
  type Scope,
  type Value,
  writtenOf,
} from "./values.ts";

export { type CellLines, readFetches, type SentCall } from "./fetches.ts";

export type HandledEvent = {
  /** The name of the run's protocol. */
  readonly protocol: string;
  /** The path in the protocol's record, such as `["onMessage", "Ack"]`. */
  readonly handler: readonly string[];
  readonly node: string;
  /** The handler's arguments. Objects may lack fields. */
  readonly values: readonly unknown[];
};

type Cell = { readonly id: string; readonly source: string };

const mostSteps = 1_500;

/**
 * Reads the cells of a run, the one that shows it last. For an event, the result gives the outermost function that has run in each
 * cell: the handler, or a function to which the handler passes its work. If the text leaves a doubt, it gives none.
 */
export function readHandlers(chain: readonly Cell[]): (event: HandledEvent) => CellLines[] {
  const code = readCode(chain);
  if (code === null) return () => [];
  const { simulated, records, traitors, valueOf, cellOf } = code;
  return (event) => {
    // A Byzantine node runs another protocol under the same name.
    if (traitors.some((entry) => fieldIn(valueOf(child(entry, "value")), event.node) !== absent)) return [];
    const values = event.values.map((data) => ({ data }));
    const paths = possibleHandlers(event, simulated.map(valueOf), records.map(valueOf)).map((handler) => {
      const entered = called(handler, values);
      return entered === null ? [] : functionsFrom(entered);
    });
    const certain = (paths[0] ?? []).filter((func) => paths.every((path) => path.includes(func)));
    return chain.flatMap((cell) => {
      const func = certain.find((each) => cellOf(each) === cell);
      return func === undefined ? [] : [linesOf(func, cell)];
    });
  };
}

/** The code of a handler, for a link. It prefers the last cell's own code, then a simulated protocol, then the nearest. */
export function nearestHandler(chain: readonly Cell[], handler: readonly string[]): CellLines | null {
  const code = readCode(chain);
  if (code === null) return null;
  const all = [...code.simulated, ...code.records].flatMap((record) => {
    const found = writtenOf(handler.reduce(fieldIn, code.valueOf(record)));
    return found === null ? [] : linesOf(found.node, code.cellOf(found.node));
  });
  return all.find(({ cell }) => cell === chain.at(-1)!.id) ?? all[0] ?? null;
}

/** The protocols that the last cell uses; null if it has a syntax error. */
function readCode(chain: readonly Cell[]) {
  const [own = "", ...others] = chain.map(({ source }) => source).reverse();
  const tree = treeOf(own, others);
  if (tree === null) return null;
  const used = usedNodes(tree);
  const nodes = [...used];
  const simulated = nodes
    .filter((node) => nameOf(child(node, "callee")) === "simulate")
    .flatMap((call) => children(call, "arguments").slice(0, 1));
  const records = nodes.filter(isLikeProtocol);
  const traitors = nodes.filter((node) => node.type === "Property" && keyOf(node) === "byzantine");

  const valueOf = (node: Node | null): Value => {
    let steps = 0;
    const scope: Scope = {
      tree,
      given: new Map(),
      onlyCallOf: (func) => onlyCallOf(func, tree, used),
      mayGoOn: () => steps++ < mostSteps,
    };
    return evaluate(node, scope);
  };
  const cellOf = (node: Node) => chain.at(-1 - tree.programs.indexOf(ancestorsOf(node).at(-1)))!;
  return { simulated, records, traitors, valueOf, cellOf };
}

function isLikeProtocol(node: Node): boolean {
  if (node.type !== "ObjectExpression") return false;
  const keys = children(node, "properties").map(keyOf);
  const isRenamed = keys.includes("name") && keys.includes(null);
  return isRenamed || keys.some((key) => /^(init|on(Message|Timer|Request|Restart))$/.test(key ?? ""));
}

/** The handler in each protocol that may be the run's. */
function possibleHandlers(
  { protocol, handler }: HandledEvent,
  simulated: Value[],
  records: Value[],
): Value[] {
  const handlerIn = (record: Value) => handler.reduce(fieldIn, record);
  const withName = (all: Value[], name: string | undefined) =>
    all.filter((record) => dataOf(fieldIn(record, "name")) === name).map(handlerIn);
  if (simulated.length > 0 && simulated.every(writtenOf))
    return [...withName(simulated, protocol), ...withName(simulated, undefined)];
  // Without a record of this name, the protocol is the library's. A record with an unknown name may replace the handler.
  const named = withName(records, protocol);
  return named.length === 0 ? [] : [...named, ...withName(records, undefined).filter(writtenOf)];
}

/** The lines of a function, with the name before it. */
function linesOf(func: Node, { id, source }: Cell): CellLines {
  const parent = parentOf(func)!;
  const { loc, end } = ["Property", "VariableDeclarator"].includes(parent.type) ? parent : func;
  return { cell: id, line: loc.start.line, lastLine: source.slice(0, end).split("\n").length };
}
