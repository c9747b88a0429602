/** The `ts` examples of a guide are the cells of its page. */
import { maskCommentsAndLiterals, createNotebook, parseCell } from "@lightcone/cells";
import { slugOf } from "../text/headings.ts";
import { textOf } from "../text/tree.ts";
import type { Tree } from "../model/tree.ts";

export type CanImport = (module: string) => boolean;
type Cell = { readonly id: string; readonly source: string };

/**
 * Gives the examples in the tree the code of their cells, and returns the text with the fences that a lesson would have. A cell
 * shows its own output, so "It prints:" and the block after it leave the tree.
 */
export function markExamples(tree: Tree, text: string, canImport: CanImport): string {
  const lines = text.split("\n");
  const asCell = cellReader(canImport);
  let section = "start";
  for (const [place, node] of tree.children.entries()) {
    if (node.type === "heading") section = slugOf(textOf(node));
    if (node.type !== "code" || node.lang !== "ts") continue;
    const cell = asCell(node.value, node.meta ?? "", section);
    if (cell === null) continue;
    node.value = cell.source;
    const fence = node.position!.start.line - 1;
    const folding = node.meta?.includes("code=folded") ? " code=folded" : "";
    lines[fence] = lines[fence]!.replace(/ts.*/, `ts cell id=${cell.id}${folding}`);
    const [lead, output] = tree.children.slice(place + 1);
    if (lead && textOf(lead) === "It prints:" && output?.type === "code") tree.children.splice(place + 1, 2);
  }
  return lines.join("\n");
}

/**
 * Turns the examples of one page into cells, in their order. An example stays a listing if it is an extract or if it is not valid
 * in a cell. The id of a cell is that of its section, so other sections may change.
 */
function cellReader(canImport: CanImport) {
  const cells: Cell[] = [];
  /** The statements that import the names of the examples that the next one may continue. Null if one of them is no cell. */
  let imported: Map<string, string> | null = null;

  return (code: string, words: string, section: string): Cell | null => {
    const earlier = words.includes("continued") ? imported : new Map<string, string>();
    imported = null;
    const parsed = parseCell(code);
    if (earlier === null || words.includes("from=") || !parsed.ok) return null;
    const { imports, references } = parsed.cell;
    if (!imports.every(({ module }) => canImport(module))) return null;

    // Imports are local to a cell, but in the manual an example also has those of the examples that it continues.
    const missing = new Set(references.flatMap(({ name }) => earlier.get(name) ?? []));
    const source = [...missing, ...(missing.size > 0 && imports.length === 0 ? [""] : []), code].join("\n");
    const base = section.replace(/^[\d-]+(?=[a-z])/, "").replace(/[^a-z\d]+/g, "-");
    let id = base;
    for (let copy = 2; cells.some((cell) => cell.id === id); copy++) id = `${base}-${copy}`;
    const related = createNotebook([...cells, { id, source }]);
    const names = related.cells.flatMap(({ shares }) => shares.map(({ name }) => name));
    if (related.problems.length > 0 || new Set(names).size < names.length) {
      // An earlier cell has one of its names, so a later use would be ambiguous. In a block they are private, so no example can continue this one.
      const end = source.length - code.length + (imports.at(-1)?.end ?? 0);
      const block = `{\n${source
        .slice(end)
        .trim()
        .replace(/^(?=.)/gm, "  ")}\n}`;
      const cell = { id, source: `${source.slice(0, end)}\n\n${block}`.trim() };
      if (!maskCommentsAndLiterals(code).includes("console.log(")) return null; // a block has no value to show
      cells.push(cell);
      return cell;
    }

    cells.push({ id, source });
    for (const { module, names } of imports)
      for (const { imported: name, local, isTypeOnly } of names) {
        const named = `{ ${isTypeOnly ? "type " : ""}${name === local ? name : `${name} as ${local}`} }`;
        earlier.set(local, `import ${name === "*" ? `* as ${local}` : named} from "${module}";`);
      }
    imported = earlier;
    return { id, source };
  };
}
