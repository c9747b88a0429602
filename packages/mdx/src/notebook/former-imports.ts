import { renameImports } from "@lightcone/cells/former-names";
import type { NotebookDocument } from "./types.ts";

/** A stored notebook whose cells import modules by today's names. */
export const renameNotebookImports = (notebook: NotebookDocument): NotebookDocument => ({
  ...notebook,
  blocks: notebook.blocks.map((block) =>
    block.kind === "code" ? { ...block, source: renameImports(block.source) } : block,
  ),
});
