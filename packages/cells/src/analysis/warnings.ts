import { indexScenes, resolveReference, type Definitions, type NotebookCell } from "./definitions.ts";
import { parseTree } from "./habits/tree.ts";
import { parseInputId } from "./inputs.ts";
import { parseCell } from "./parse-cell.ts";
import type { CellText, PrivateName } from "./private-names.ts";
import { suggestUnusedName } from "./problems.ts";
import type { CellProblem } from "./rules.ts";

/** Something that a reader should know about a cell, although the cell runs. */
export type NotebookWarning = CellProblem & {
  readonly cell: string;
  readonly name: string;
  /** The cell lacks this name, rather than having its own. */
  readonly isLost?: boolean;
};

/** Explains to the reader which cells use which definition of a name. A name that a scene keeps to itself needs no explanation. */
export function warnAboutPrivateNames(
  names: ReadonlyMap<string, readonly PrivateName[]>,
  cells: readonly NotebookCell[],
  definitions: Definitions,
): NotebookWarning[] {
  const scenes = indexScenes(cells);
  const isUsed = (name: string) =>
    cells.some(({ parsed }) => parsed.ok && parsed.cell.references.some((use) => use.name === name));
  const needsWarning = ({ declaration, rival }: PrivateName) =>
    rival === null || !scenes.has(rival) || isUsed(declaration.name);
  return [...names].flatMap(([cell, own]) =>
    own.filter(needsWarning).map(({ declaration: { name, line, column }, rival }): NotebookWarning => {
      const message = `This cell has its own \`${name}\`. Other cells use ${describeDefinition(name, rival)}.`;
      const hint = `To use yours in other cells too, rename it, for example to \`${suggestUnusedName(name, definitions)}\`.`;
      return { cell, name, line, column, message, hint };
    }),
  );
}

/** The uses of names that were local in the lesson's code of a cell, and now refer to another cell. */
export function warnAboutLostNames(
  { id, source, original = source }: CellText,
  definitions: Definitions,
): NotebookWarning[] {
  if (source === original) return [];
  const now = parseCell(source);
  const before = parseCell(original);
  if (!now.ok || !before.ok) return [];
  const shared = [...before.cell.references, ...before.cell.declares].map(({ name }) => name);
  const firstUses = now.cell.references.filter(
    (use, _, all) => all.find(({ name }) => name === use.name) === use,
  );
  return firstUses.flatMap((use) => {
    const { name, line, column } = use;
    const definition = resolveReference(id, use, definitions);
    if (definition === null || shared.includes(name) || !declares(original, name)) return [];
    const message = `This cell does not define \`${name}\` here, so it uses ${describeDefinition(name, definition.cell)}.`;
    return [
      {
        cell: id,
        name,
        line,
        column,
        isLost: true,
        message,
        hint: "If you have renamed it, rename its uses too.",
      },
    ];
  });
}

function declares(source: string, name: string): boolean {
  const tree = parseTree(source);
  return tree !== null && tree.named(name).some((one) => tree.findDeclaration(one) === one);
}

function describeDefinition(name: string, rival: string | null): string {
  if (rival === null) return "the built-in one";
  return parseInputId(rival) === null ? `the one in cell "${rival}"` : `the input \`${name}\``;
}
