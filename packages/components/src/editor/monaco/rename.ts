import { monaco } from "./load-monaco.ts";
import { renameEdits } from "./rename-places.ts";
import { folderOf } from "./virtual-files.ts";
import { cellAt } from "./virtual-project.ts";

/** Registers "Rename", which changes a name in all cells that use it. */
export function provideRename(): void {
  monaco.languages.registerRenameProvider("typescript", { provideRenameEdits });
}

async function provideRenameEdits(
  model: monaco.editor.ITextModel,
  { lineNumber, column: atColumn }: monaco.Position,
  newName: string,
): Promise<monaco.languages.WorkspaceEdit> {
  const here = cellAt(model.uri);
  if (here === null) return { edits: [] };
  const { project } = here;
  const cells = project.of.cells();
  const service = await project.currentService(model.uri);
  const at = { cell: here.cell, line: lineNumber, column: atColumn };
  const edits = await renameEdits({ folder: folderOf(project.of.slug), cells, service }, at, newName.trim());
  if (project.of.cells().some(({ source }, place) => source !== cells[place]?.source))
    return refuse("The code has changed in the meantime. Try again.");
  if (typeof edits === "string") return refuse(edits);
  return {
    edits: edits.map(({ cell, line, column, length, text }) => ({
      resource: project.modelOf(cell)!.uri,
      versionId: undefined,
      textEdit: { range: new monaco.Range(line, column, line, column + length), text },
    })),
  };
}

type Messages = monaco.editor.IEditorContribution & { showMessage(text: string, at: monaco.IPosition): void };

/** Shows the reason at the cursor. Monaco would write a `rejectReason` only to the console. */
function refuse(reason: string): monaco.languages.WorkspaceEdit {
  const editor = monaco.editor.getEditors().find((each) => each.hasWidgetFocus());
  // Monaco first restores the selection, which would close the message.
  setTimeout(() =>
    editor
      ?.getContribution<Messages>("editor.contrib.messageController")
      ?.showMessage(reason, editor.getPosition()!),
  );
  return { edits: [] };
}
