/** Finds the functions of cells that an event has run. */
import { getAncestors, getParent, parseTree } from "../habits/tree.ts";
import { getChild, getChildren, getName, type Node } from "../syntax.ts";
import { findCalledFunctions } from "./calls.ts";
import type { CellLines } from "./fetches.ts";
import { findOnlyCall, findUsedNodes } from "./used-code.ts";
import {
  absent,
  bindArguments,
  getData,
  evaluate,
  getField,
  getKey,
  type Scope,
  type Value,
  asWritten,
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
  const { simulated, records, traitors, evaluateNode, findCell } = code;
  return (event) => {
    // A Byzantine node runs another protocol under the same name.
    if (traitors.some((entry) => getField(evaluateNode(getChild(entry, "value")), event.node) !== absent))
      return [];
    const values = event.values.map((data) => ({ data }));
    const paths = findPossibleHandlers(event, simulated.map(evaluateNode), records.map(evaluateNode)).map(
      (handler) => {
        const entered = bindArguments(handler, values);
        return entered === null ? [] : findCalledFunctions(entered);
      },
    );
    const certain = (paths[0] ?? []).filter((func) => paths.every((path) => path.includes(func)));
    return chain.flatMap((cell) => {
      const func = certain.find((each) => findCell(each) === cell);
      return func === undefined ? [] : [getLines(func, cell)];
    });
  };
}

/** The code of a handler, for a link. It prefers the last cell's own code, then a simulated protocol, then the nearest. */
export function findNearestHandler(chain: readonly Cell[], handler: readonly string[]): CellLines | null {
  const code = readCode(chain);
  if (code === null) return null;
  const all = [...code.simulated, ...code.records].flatMap((record) => {
    const found = asWritten(handler.reduce(getField, code.evaluateNode(record)));
    return found === null ? [] : getLines(found.node, code.findCell(found.node));
  });
  return all.find(({ cell }) => cell === chain.at(-1)!.id) ?? all[0] ?? null;
}

/** The protocols that the last cell uses; null if it has a syntax error. */
function readCode(chain: readonly Cell[]) {
  const [own = "", ...others] = chain.map(({ source }) => source).reverse();
  const tree = parseTree(own, others);
  if (tree === null) return null;
  const used = findUsedNodes(tree);
  const nodes = [...used];
  const simulated = nodes
    .filter((node) => getName(getChild(node, "callee")) === "simulate")
    .flatMap((call) => getChildren(call, "arguments").slice(0, 1));
  const records = nodes.filter(isLikeProtocol);
  const traitors = nodes.filter((node) => node.type === "Property" && getKey(node) === "byzantine");

  const evaluateNode = (node: Node | null): Value => {
    let steps = 0;
    const scope: Scope = {
      tree,
      given: new Map(),
      findOnlyCall: (func) => findOnlyCall(func, tree, used),
      mayGoOn: () => steps++ < mostSteps,
    };
    return evaluate(node, scope);
  };
  const findCell = (node: Node) => chain.at(-1 - tree.programs.indexOf(getAncestors(node).at(-1)))!;
  return { simulated, records, traitors, evaluateNode, findCell };
}

function isLikeProtocol(node: Node): boolean {
  if (node.type !== "ObjectExpression") return false;
  const keys = getChildren(node, "properties").map(getKey);
  const isRenamed = keys.includes("name") && keys.includes(null);
  return isRenamed || keys.some((key) => /^(init|on(Message|Timer|Request|Restart))$/.test(key ?? ""));
}

/** The handler in each protocol that may be the run's. */
function findPossibleHandlers(
  { protocol, handler }: HandledEvent,
  simulated: Value[],
  records: Value[],
): Value[] {
  const getHandler = (record: Value) => handler.reduce(getField, record);
  const filterByName = (all: Value[], name: string | undefined) =>
    all.filter((record) => getData(getField(record, "name")) === name).map(getHandler);
  if (simulated.length > 0 && simulated.every(asWritten))
    return [...filterByName(simulated, protocol), ...filterByName(simulated, undefined)];
  // Without a record of this name, the protocol is the library's. A record with an unknown name may replace the handler.
  const named = filterByName(records, protocol);
  return named.length === 0 ? [] : [...named, ...filterByName(records, undefined).filter(asWritten)];
}

/** The lines of a function, with the name before it. */
function getLines(func: Node, { id, source }: Cell): CellLines {
  const parent = getParent(func)!;
  const { loc, end } = ["Property", "VariableDeclarator"].includes(parent.type) ? parent : func;
  return { cell: id, line: loc.start.line, lastLine: source.slice(0, end).split("\n").length };
}
