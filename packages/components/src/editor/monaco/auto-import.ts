/** Completes names that packages export. Choosing one also adds its import. */
import { rootModule } from "@lightcone/cells/root-module";
import { importEdit } from "../import-edit.ts";
import { importables, withoutOtherProtocols, type Importable } from "../importable.ts";
import { monaco } from "./load-monaco.ts";
import { cellAt } from "./virtual-project.ts";

type Item = monaco.languages.CompletionItem;

/** Registers the completion. */
export function provideAutoImport(): void {
  monaco.languages.registerCompletionItemProvider("typescript", {
    triggerCharacters: ['"', "'", "/"],
    provideCompletionItems,
  });
}

async function provideCompletionItems(
  model: monaco.editor.ITextModel,
  { lineNumber, column }: monaco.Position,
  { triggerKind }: monaco.languages.CompletionContext,
): Promise<monaco.languages.CompletionList> {
  const project = cellAt(model.uri)?.project;
  const isUnasked = triggerKind === monaco.languages.CompletionTriggerKind.TriggerCharacter;
  if (isUnasked && project?.of.isLesson) return { suggestions: [] };
  const exported = await project?.exports();
  if (exported == null || model.isDisposed()) return { suggestions: [] };
  const before = model.getLineContent(lineNumber).slice(0, column - 1);
  const lesson = project!.of.cells();

  const specifier = /\b(?:from|import)\s*["']([^"']*)$/.exec(before)?.[1];
  if (specifier !== undefined) {
    const range = new monaco.Range(lineNumber, column - specifier.length, lineNumber, column);
    return { suggestions: [rootModule, ...Object.keys(exported)].map((name) => moduleItem(name, range)) };
  }
  const word = /(?:^|[^\w$.'"`/])([A-Za-z_$][\w$]*)$/.exec(before)?.[1];
  if (word === undefined || /^\s*(?:\/\/|\*|import\b)/.test(before)) return { suggestions: [] };
  const range = new monaco.Range(lineNumber, column - word.length, lineNumber, column);
  const source = model.getValue();
  const related = withoutOtherProtocols(exported, [...lesson, ...(project!.of.implied ?? [])], word);
  return {
    suggestions: importables(related, lesson, source).map((each) => nameItem(each, source, model, range)),
    incomplete: true, // the next letter may complete the name of a protocol
  };
}

const moduleItem = (name: string, range: monaco.IRange): Item => ({
  label: name,
  kind: monaco.languages.CompletionItemKind.Module,
  insertText: name,
  range,
});

function nameItem(
  { name, isType, says, module, rank }: Importable,
  source: string,
  model: monaco.editor.ITextModel,
  range: monaco.IRange,
): Item {
  const { start, length, text } = importEdit(source, { name, isType, module });
  const place = monaco.Range.fromPositions(model.getPositionAt(start), model.getPositionAt(start + length));
  return {
    label: { label: name, description: module.replace(/^lightcone\//, "") },
    kind: isType
      ? monaco.languages.CompletionItemKind.Interface
      : monaco.languages.CompletionItemKind.Function,
    detail: `import from "${module}"`,
    documentation: says,
    sortText: `z${rank}${name}`, // names that the cell already has come first
    insertText: name,
    range,
    additionalTextEdits: [{ range: place, text }],
  };
}
