/** Finds the code and the controls that would no longer reach a figure if a saved edit replaced one of a lesson's cells. */
import { piecesOf, type LessonIR } from "@lightcone/lessons";
import { notebook, parseCell, type CellText } from "@lightcone/notebook";
import { inputId } from "@lightcone/notebook/inputs";

/** A version of a cell, as `released-names.json` describes it. */
type Edit = { readonly id: string; readonly defines: readonly string[]; readonly uses: readonly string[] };

/**
 * Returns a function that lists the connections which an edit removes, each as "FROM → TO". A lesson asks its readers to
 * change its open cells, its exercises and its inputs, so a connection begins at one of these.
 */
export function lostConnectionsIn(lesson: LessonIR): (edit: Edit) => string[] {
  const outlines = piecesOf(lesson).map(outlineOfCell);
  const today = notebook(outlines);
  const code = [...lesson.cells.filter(({ isFolded }) => !isFolded), ...lesson.exercises].map(({ id }) => id);
  const inputs = lesson.inputs.map(({ name }) => inputId(name));

  return (edit) => {
    const cell = lesson.cells.find(({ id }) => id === edit.id);
    // An answer to an exercise need not call the helpers that our solution calls.
    if (cell === undefined) return [];
    const edited = notebook(
      outlines.map(({ id, source }) => ({
        id,
        source: id === edit.id ? outline(edit) : source,
        original: source,
      })),
    );
    // In an open cell, readers see that their own code ignores an input.
    const origins = cell.isFolded ? [...code, ...inputs] : code;
    return origins.flatMap((from) => {
      const reached = edited.dependentsOf(from);
      const lost = today.dependentsOf(from).filter((to) => !reached.includes(to));
      return lost.map((to) => `${from} → ${to}`);
    });
  };
}

/** Types are left out, because a cell that uses only a type of another cell does not run its code. */
function outlineOfCell({ id, source }: CellText): CellText {
  const parsed = parseCell(source);
  if (!parsed.ok)
    throw new Error(`The code of \`${id}\` has a syntax error. Run \`lightcone check\` to find it.`);
  const { declares, references } = parsed.cell;
  const defines = declares.filter(({ kind }) => kind !== "type").map(({ name }) => name);
  const uses = references.filter(({ meaning }) => meaning === "value").map(({ name }) => name);
  return { id, source: outline({ id, defines, uses }) };
}

/** Code that defines and uses these names, and does nothing else. */
function outline({ defines, uses }: Edit): string {
  const declarations = [...new Set(defines)].map((name) => `const ${name} = null;`);
  return [...declarations, `[${uses.join(", ")}];`].join("\n");
}
