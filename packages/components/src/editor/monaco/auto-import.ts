/** Completes names that packages export. Choosing one also adds its import. */
import { publicName } from "@lightcone/notebook/module-names";
import type { Exported } from "../../entry-points/entry-points.ts";
import { importedNames, importEdit } from "../import-edit.ts";
import { monaco } from "./load-monaco.ts";
import { cellAt } from "./virtual-project.ts";

type Item = monaco.languages.CompletionItem;

let isProvided = false;

/** Registers the completion, once for all editors. */
export function provideAutoImport(): void {
  if (isProvided) return;
  isProvided = true;
  monaco.languages.registerCompletionItemProvider("typescript", {
    triggerCharacters: ['"', "'", "/"],
    provideCompletionItems,
  });
}

async function provideCompletionItems(
  model: monaco.editor.ITextModel,
  { lineNumber, column }: monaco.Position,
): Promise<monaco.languages.CompletionList> {
  const entryPoints = cellAt(model.uri)?.project.of.entryPoints;
  const exported = await entryPoints?.exports().catch(() => null);
  if (exported == null || model.isDisposed()) return { suggestions: [] };
  const before = model.getLineContent(lineNumber).slice(0, column - 1);
  const lesson = cellAt(model.uri)?.project.of.cells() ?? [];
  // A new import is written like those of the lesson.
  const hasOldNames = lesson.some(({ source }) => /["']@lightcone\//.test(source));
  const written = (module: string) => (hasOldNames ? module : publicName(module));

  const specifier = /\b(?:from|import)\s*["']([^"']*)$/.exec(before)?.[1];
  if (specifier !== undefined) {
    const range = new monaco.Range(lineNumber, column - specifier.length, lineNumber, column);
    const names = Object.keys(exported).map((name) => (specifier.startsWith("@") ? name : written(name)));
    return { suggestions: names.map((name) => moduleItem(name, range)) };
  }
  const word = /(?:^|[^\w$.'"`/])([A-Za-z_$][\w$]*)$/.exec(before)?.[1];
  if (word === undefined || /^\s*(?:\/\/|\*|import\b)/.test(before)) return { suggestions: [] };
  const range = new monaco.Range(lineNumber, column - word.length, lineNumber, column);
  const has = importedNames(model.getValue());
  const isNew = ({ name }: Exported) => !has.has(name);
  /** Names that the reader is likely to mean come first: those of packages that the lesson uses, then of whole packages. */
  const rankOf = (module: string) => {
    const isUsed = lesson.some(({ source }) => source.includes(`${publicName(module)}"`));
    return isUsed ? 0 : module.split("/").length;
  };
  return {
    suggestions: Object.entries(exported).flatMap(([module, names]) =>
      names
        .filter(isNew)
        .map((each) => nameItem(each, { module: written(module), rank: rankOf(module) }, model, range)),
    ),
  };
}

const { CompletionItemKind } = monaco.languages;

const moduleItem = (name: string, range: monaco.IRange): Item => ({
  label: name,
  kind: CompletionItemKind.Module,
  insertText: name,
  range,
});

function nameItem(
  { name, isType, says }: Exported,
  { module, rank }: { readonly module: string; readonly rank: number },
  model: monaco.editor.ITextModel,
  range: monaco.IRange,
): Item {
  const { start, length, text } = importEdit(model.getValue(), { name, isType, module });
  const place = monaco.Range.fromPositions(model.getPositionAt(start), model.getPositionAt(start + length));
  return {
    label: { label: name, description: module.replace(/^@?lightcone\//, "") },
    kind: isType ? CompletionItemKind.Interface : CompletionItemKind.Function,
    detail: `import from "${module}"`,
    documentation: says,
    sortText: `z${rank}${name}`, // names that the cell already has come first
    insertText: name,
    range,
    additionalTextEdits: [{ range: place, text }],
  };
}
