import { createInputCell, toInputId, createNotebook } from "@lightcone/cells";
import { placeInputs } from "../text/input-places.ts";
import type { LessonCell, LessonInput } from "../model/ir.ts";
import type { NotebookDocument } from "./types.ts";

/** The cells and inputs of a notebook as those of a lesson. The line of each position is the number of the block. */
export function lessonOf({ blocks }: NotebookDocument): { cells: LessonCell[]; inputs: LessonInput[] } {
  const cells: LessonCell[] = [];
  const inputs: LessonInput[] = [];
  for (const [index, block] of blocks.entries()) {
    const position = { line: index + 1, column: 1 };
    if (block.kind === "input") inputs.push({ ...block.input, position });
    if (block.kind !== "code") continue;
    const { kind, ...cell } = block;
    cells.push({ ...cell, position });
  }
  return { cells, inputs: [...placeInputs(inputs, cells, [])] };
}

/** A notebook with one cell and the cells and inputs that it needs, in their order. An unknown id throws. */
export function withDependencies({ title, blocks }: NotebookDocument, cellId: string): NotebookDocument {
  const inputs = blocks.flatMap((block) => (block.kind === "input" ? [createInputCell(block.input)] : []));
  const cells = blocks.filter((block) => block.kind === "code");
  const needed = new Set(createNotebook([...inputs, ...cells]).getChain(cellId));
  return {
    title,
    blocks: blocks.filter(
      (block) =>
        block.kind !== "text" && needed.has(block.kind === "code" ? block.id : toInputId(block.input.name)),
    ),
  };
}
