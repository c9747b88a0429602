import type { Declaration } from "./declarations.ts";
import { findCycles, type Graph } from "./graph.ts";
import { resolveReference, type Definitions, type NotebookCell } from "./definitions.ts";
import { parseInputId } from "./inputs.ts";
import type { Cell } from "./parse-cell.ts";
import type { Reference } from "./references.ts";
import type { CellProblem } from "./rules.ts";

/** A problem of a cell: a syntax error, or a conflict with other cells. */
export type NotebookProblem = CellProblem & {
  readonly kind: "syntax" | "duplicate" | "ambiguous" | "cycle" | "assignment";
  readonly cell: string;
};

/** The problems of all cells, in document order. */
export function findProblems(cells: readonly NotebookCell[], definitions: Definitions): NotebookProblem[] {
  const order = cells.map((cell) => cell.id);
  const allCycles = findCycles(buildCertainGraph(cells, definitions), order);
  return cells.flatMap(({ id, parsed, shares }) => {
    if (!parsed.ok) return [{ kind: "syntax", cell: id, ...parsed.problem }];
    return [
      ...checkInputNames(id, shares, definitions),
      ...checkAmbiguousUses(id, parsed.cell, definitions),
      ...checkAssignments(id, parsed.cell, definitions),
      ...checkCycle(id, parsed.cell, definitions, allCycles.find((cycle) => cycle.includes(id)) ?? []),
    ];
  });
}

/** The dependencies without those of ambiguous uses, which have a problem of their own. */
const buildCertainGraph = (cells: readonly NotebookCell[], definitions: Definitions): Graph =>
  new Map(
    cells.map(({ id, parsed }) => {
      const uses = parsed.ok ? parsed.cell.references : [];
      return [id, new Set(uses.flatMap((use) => resolveReference(id, use, definitions)?.cell ?? []))];
    }),
  );

const checkInputNames = (
  id: string,
  shares: readonly Declaration[],
  definitions: Definitions,
): NotebookProblem[] =>
  shares.flatMap(({ name, line, column }) => {
    const input = definitions.byName.get(name)!.find(({ cell }) => parseInputId(cell) !== null);
    if (input === undefined || input.cell === id) return [];
    const message = `\`${name}\` is already an input of the lesson.`;
    const hint = `Rename it here, for example to \`${suggestUnusedName(name, definitions)}\`, or to \`_${name}\` to keep it inside this cell.`;
    return [{ kind: "duplicate", cell: id, line, column, message, hint }];
  });

/** One problem for each name, at its first ambiguous use. */
function checkAmbiguousUses(id: string, cell: Cell, definitions: Definitions): NotebookProblem[] {
  const problems = new Map<string, NotebookProblem>();
  for (const use of cell.references) {
    const { name, line, column } = use;
    const definers = definitions.resolve(id, use).map((definition) => definition.cell);
    if (definers.length < 2 || problems.has(name)) continue;
    const message = `\`${name}\` is ambiguous here, because the cells ${formatList(definers)} each define it.`;
    const hint = `Give the one that you mean a name of its own, such as \`${suggestUnusedName(name, definitions)}\`, or define \`${name}\` in this cell.`;
    problems.set(name, { kind: "ambiguous", cell: id, line, column, message, hint });
  }
  return [...problems.values()];
}

const checkAssignments = (id: string, cell: Cell, definitions: Definitions): NotebookProblem[] =>
  cell.assigns.flatMap((use) => {
    const definition = resolveReference(id, use, definitions);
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
  const leadsOn = (use: Reference) => cycle.includes(resolveReference(id, use, definitions)?.cell ?? "");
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
  while (definitions.byName.has(`${name}${number}`)) number += 1;
  return `${name}${number}`;
}
