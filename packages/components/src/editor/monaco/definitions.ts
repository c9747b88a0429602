/** Finds the definition of a name: in this cell, in another one, or in the source of a package. */
import { monaco, typescript } from "./load-monaco.ts";
import { cellAt } from "./virtual-project.ts";

type Entry = {
  readonly fileName: string;
  readonly textSpan: { readonly start: number; readonly length: number };
};

/**
 * Registers "Go to definition". Monaco's own version would create a text from a cell's module,
 * and that text would not follow later changes of the cell.
 */
export function provideDefinitions(): void {
  monaco.languages.registerDefinitionProvider("typescript", { provideDefinition });
  monaco.editor.registerEditorOpener({ openCodeEditor });
}

async function provideDefinition(
  model: monaco.editor.ITextModel,
  position: monaco.Position,
): Promise<monaco.languages.Location[]> {
  const worker = await (cellAt(model.uri)?.project.currentService(model.uri) ??
    (await typescript.getTypeScriptWorker())(model.uri));
  const asked = [model.uri.toString(), model.getOffsetAt(position)] as const;
  const entries = ((await worker.getDefinitionAtPosition(...asked)) ?? []) as readonly Entry[];
  const found: monaco.languages.Location[] = [];
  for (const { fileName, textSpan } of entries) {
    const text = await modelAt(monaco.Uri.parse(fileName), () => worker.getScriptText(fileName));
    if (text === null || text.isDisposed()) continue;
    const range = monaco.Range.fromPositions(
      text.getPositionAt(textSpan.start),
      text.getPositionAt(textSpan.start + textSpan.length),
    );
    found.push({ uri: text.uri, range });
  }
  return found;
}

/**
 * The text at an address: the cell's own text for a module, which is only a copy; otherwise a file that never
 * changes.
 */
async function modelAt(
  uri: monaco.Uri,
  read: () => Promise<string | undefined>,
): Promise<monaco.editor.ITextModel | null> {
  const cell = cellAt(uri);
  if (cell !== null) return cell.project.modelOf(cell.cell);
  const known = monaco.editor.getModel(uri);
  if (known !== null) return known;
  const text = await read();
  if (text === undefined) return null;
  return monaco.editor.getModel(uri) ?? monaco.editor.createModel(text, "typescript", uri);
}

/** Opens the place of a definition: a cell in its editor, or source code, read only. */
function openCodeEditor(
  from: monaco.editor.ICodeEditor,
  uri: monaco.Uri,
  at?: monaco.IRange | monaco.IPosition,
): boolean {
  const here = from.getModel();
  if (here === null || here.uri.toString() === uri.toString()) return false; // the editor moves there itself
  // An answer can take seconds, and Monaco cancels the question only if this editor's text or cursor changes.
  if (isFocusOutside(from)) return true;
  const [line, column] = at === undefined ? [1, 1] : lineAndColumn(at);
  const target = cellAt(uri);
  if (target === null) {
    const project = cellAt(here.uri)?.project.of;
    const text = monaco.editor.getModel(uri)?.getValue();
    if (project === undefined || text === undefined) return false;
    project.showSource(uri.path.slice(1), line, text);
    return true;
  }
  target.project.of.openCell(target.cell, { line, column });
  return true;
}

/** Whether something else has the focus. Nothing has it during a jump from a peek, which Monaco hides first. */
function isFocusOutside(editor: monaco.editor.ICodeEditor): boolean {
  const { activeElement, body } = document;
  return activeElement !== body && !editor.getContainerDomNode().contains(activeElement);
}

const lineAndColumn = (at: monaco.IRange | monaco.IPosition): [line: number, column: number] =>
  "lineNumber" in at ? [at.lineNumber, at.column] : [at.startLineNumber, at.startColumn];
