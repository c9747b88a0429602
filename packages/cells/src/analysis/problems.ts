import type { Declaration } from "./declarations.ts";
import { findCycles, type Graph } from "./graph.ts";
import { resolveReference, type Definitions, type NotebookCell } from "./definitions.ts";
import { parseInputId } from "./inputs.ts";
import type { Cell } from "./parse-cell.ts";
import type { Reference } from "./references.ts";
import type { CellProblem } from "./rules.ts";

/** A problem of a cell: a syntax error, or a conflict with other cells. */
export type NotebookProblem = CellProblem & {
  readonly kind: "syntax" | "duplicate" | "cycle" | "assignment";
  readonly cell: string;
};

/** The problems of all cells, in document order. */
export function findProblems(
  cells: readonly NotebookCell[],
  definitions: Definitions,
  graph: Graph,
): NotebookProblem[] {
  const order = cells.map((cell) => cell.id);
  const allCycles = findCycles(graph, order);
  return cells.flatMap(({ id, parsed, shares }) => {
    if (!parsed.ok) return [{ kind: "syntax", cell: id, ...parsed.problem }];
    return [
      ...checkDuplicates(id, shares, definitions),
      ...checkAssignments(id, parsed.cell, definitions),
      ...checkCycle(id, parsed.cell, definitions, allCycles.find((cycle) => cycle.includes(id)) ?? []),
    ];
  });
}

const checkDuplicates = (
  id: string,
  shares: readonly Declaration[],
  definitions: Definitions,
): NotebookProblem[] =>
  shares.flatMap(({ name, line, column }) => {
    const first = definitions.get(name);
    if (first === undefined || first.cell === id) return [];
    const message =
      parseInputId(first.cell) === null
        ? `\`${name}\` is already defined in cell "${first.cell}".`
        : `\`${name}\` is already an input of the lesson.`;
    const hint = `Rename it here, for example to \`${suggestUnusedName(name, definitions)}\`, or to \`_${name}\` to keep it inside this cell.`;
    return [{ kind: "duplicate", cell: id, line, column, message, hint }];
  });

const checkAssignments = (id: string, cell: Cell, definitions: Definitions): NotebookProblem[] =>
  cell.assigns.flatMap((use) => {
    const definition = resolveReference(use, definitions);
    if (definition === null) return [];
    const { name, line, column } = use;
    const message =
      parseInputId(definition.cell) === null
        ? `\`${name}\` belongs to cell "${definition.cell}": another cell cannot assign to it.`
        : `\`${name}\` is an input: only its control in the text can change it, and a cell cannot assign to it.`;
    const hint = `Define a new name in this cell instead, for example \`const ${suggestUnusedName(name, definitions)} = ...\`.`;
    return [{ kind: "assignment", cell: id, line, column, message, hint }];
  });

function checkCycle(
  id: string,
  cell: Cell,
  definitions: Definitions,
  cycle: readonly string[],
): NotebookProblem[] {
  const leadsOn = (use: Reference) => cycle.includes(resolveReference(use, definitions)?.cell ?? "");
  const use = cell.references.find(leadsOn);
  if (use === undefined || cycle.length === 0) return [];
  const message = `The cells ${formatList(cycle)} need one another, so none of them can run first.`;
  const hint = `Move \`${use.name}\`, or what it needs, into a cell of its own, or join these cells.`;
  return [{ kind: "cycle", cell: id, line: use.line, column: use.column, message, hint }];
}

const formatList = (ids: readonly string[]): string =>
  `${ids
    .slice(0, -1)
    .map((id) => `"${id}"`)
    .join(", ")} and "${ids.at(-1)}"`;

/** `step2`, or the name with the next number that no cell uses. */
export function suggestUnusedName(name: string, definitions: Definitions): string {
  let number = 2;
  while (definitions.has(`${name}${number}`)) number += 1;
  return `${name}${number}`;
}
