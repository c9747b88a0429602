/** The statements at the top level of a cell, and which of them give a name its value. */
import { findBlockBindings, findHoistedBindings } from "./bindings.ts";
import { isPureStatement } from "./purity.ts";
import { getChild, getChildren, getName, type Node } from "./syntax.ts";

export type Statement = {
  readonly text: string;
  /** The values that it declares or imports, including private ones. */
  readonly declares: readonly string[];
  /** The values that it uses: those of its cell's top level, those of other cells, and globals. */
  readonly uses: readonly string[];
  readonly isImport: boolean;
  /** Whether it may change a value that it uses, at once or when a function in it is called. */
  readonly mayChange: boolean;
};

/** `values` has the names that each statement uses. */
export function analyzeStatements(program: Node, source: string, values: readonly ReadonlySet<string>[]) {
  const nodes = getChildren(program, "body");
  return nodes.map((node, place): Statement => {
    const bindings = [...findBlockBindings([node]), ...findHoistedBindings([node])];
    const isForEffect = bindings.length === 0 && !isOutput(node, node === nodes.at(-1));
    return {
      text: source.slice(node.start, node.end),
      declares: bindings.filter(({ kind }) => kind !== "type").map(({ name }) => name),
      uses: [...values[place]!],
      isImport: node.type === "ImportDeclaration",
      mayChange: isForEffect || !isPureStatement(node),
    };
  });
}

/** A method call such as `text.insert("a")` may be there for its effect, even at the end of a cell. */
function isOutput(statement: Node, isLast: boolean): boolean {
  const expression = getChild(statement, "expression");
  if (expression === null) return false;
  const callee = getChild(expression, "callee");
  const receiver = getReceiverName(callee);
  return getName(callee) === "show" || receiver === "console" || (isLast && receiver === "");
}

/** The name at the start of a chain of methods; empty if the chain starts with something else. */
function getReceiverName(node: Node | null): string {
  if (node === null) return "";
  const object = getChild(node, "object");
  return getName(object) || getReceiverName(object ?? getChild(node, "callee"));
}

/** The statements on which the values of these names may depend (USE-1 in `SPEC.md`), in the order of the source. */
export function sliceStatements(all: readonly Statement[], names: readonly string[]): Statement[] {
  if (names.length === 0) return [];
  const findDeclaring = (wanted: readonly string[]) =>
    all.filter(({ declares }) => declares.some((name) => wanted.includes(name)));
  const includeDeclarations = (first: readonly Statement[]) => {
    const found = new Set(first);
    for (const { uses } of found) for (const statement of findDeclaring(uses)) found.add(statement);
    return [...found];
  };
  const changing = all
    .map((statement) => includeDeclarations([statement]))
    .filter((group) => group.some(({ mayChange }) => mayChange));
  const needed = new Set(includeDeclarations(findDeclaring(names)));
  for (const statement of needed) {
    if (statement.isImport) continue; // imported values are frozen
    for (const other of changing.filter((group) => group.includes(statement)).flat()) needed.add(other);
  }
  return all.filter((statement) => needed.has(statement));
}
