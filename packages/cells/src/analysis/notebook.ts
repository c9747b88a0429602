import { findChain, findDependents, type Graph } from "./graph.ts";
import { indexDefinitions, type Definitions, type NotebookCell, type Use } from "./definitions.ts";
import { parseCell } from "./parse-cell.ts";
import { getCellDeclarations, findMissingNames, findPrivateNames, type CellText } from "./private-names.ts";
import { findProblems, type NotebookProblem } from "./problems.ts";
import { warnAboutPrivateNames, warnAboutLostNames, type NotebookWarning } from "./warnings.ts";

/** The cells of a lesson in document order, and their dependencies. */
export type Notebook = {
  readonly cells: readonly NotebookCell[];
  /** The problems of all cells, in document order. */
  readonly problems: readonly NotebookProblem[];
  /** The names that the reader defined for one cell only, and then the local names that an edit has lost. They keep no cell from running. */
  readonly warnings: readonly NotebookWarning[];
  /** The cells whose definition a use in this cell can mean: none for a global, and several if it is ambiguous. The cell need not exist. */
  findDefiners(id: string, use: Use): readonly string[];
  /** The cells whose names this cell uses directly, in document order. */
  getDependencies(id: string): readonly string[];
  /** The cells that become stale when this one is edited, because they use its names, directly or indirectly. */
  getDependents(id: string): readonly string[];
  /** The cells to run for this cell: all that it depends on, in an order in which they can run, and then the cell itself. */
  getChain(id: string): readonly string[];
};

/** Connects cells by the names that they define and use. Ids must be unique. A query with an unknown id throws. */
export function createNotebook(cells: readonly CellText[]): Notebook {
  const own = findPrivateNames(cells);
  const missing = findMissingNames(cells);
  const parsed = cells.map((cell): NotebookCell => {
    const { id, source, scene } = cell;
    const privateNames = cell.privateNames ?? [
      ...(own.get(id) ?? []).map(({ declaration }) => declaration.name),
      ...(missing.get(id) ?? []),
    ];
    const shares = getCellDeclarations(cell).filter(({ name }) => !privateNames.includes(name));
    return { id, source, parsed: parseCell(source), shares, privateNames, ...(scene && { scene }) };
  });
  const definitions = indexDefinitions(parsed);
  const graph = buildGraph(parsed, definitions);
  const order = cells.map((cell) => cell.id);
  const requireCell = (id: string): string => {
    if (graph.has(id)) return id;
    throw new Error(
      `The notebook has no cell "${id}"; it has ${order.map((each) => `"${each}"`).join(", ")}.`,
    );
  };
  return {
    cells: parsed,
    problems: findProblems(parsed, definitions),
    warnings: [
      ...warnAboutPrivateNames(own, parsed, definitions),
      ...cells.flatMap((cell) => warnAboutLostNames(cell, definitions)),
    ],
    findDefiners: (id, use) => definitions.resolve(id, use).map(({ cell }) => cell),
    getDependencies: (id) => order.filter((other) => graph.get(requireCell(id))?.has(other)),
    getDependents: (id) => findDependents(graph, order, requireCell(id)),
    getChain: (id) => findChain(graph, order, requireCell(id)),
  };
}

/** An ambiguous use needs all cells that it can mean, so that its chain alone shows the problem. */
const buildGraph = (cells: readonly NotebookCell[], definitions: Definitions): Graph =>
  new Map(
    cells.map(({ id, parsed }) => {
      const uses = parsed.ok ? parsed.cell.references : [];
      return [id, new Set(uses.flatMap((use) => definitions.resolve(id, use).map(({ cell }) => cell)))];
    }),
  );
