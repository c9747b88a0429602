import { importEdit, withImports, type Edit } from "../import-edit.ts";
import { importables, importsFor } from "../importable.ts";
import { monaco } from "./load-monaco.ts";
import { cellAt } from "./virtual-project.ts";

/** The compiler's codes for "Cannot find name". */
const unknownName = ["2304", "2552", "18004"];

/** Registers the quick fixes that import unknown names. */
export function provideImportFixes(): void {
  monaco.languages.registerCodeActionProvider("typescript", {
    provideCodeActions: async (model, _range, { markers }) => ({
      actions: await fixesOf(model, markers),
      dispose() {},
    }),
  });
}

async function fixesOf(
  model: monaco.editor.ITextModel,
  markers: readonly monaco.editor.IMarkerData[],
): Promise<monaco.languages.CodeAction[]> {
  const namesAt = (some: typeof markers) => [
    ...new Set(
      some
        .filter(({ code }) => unknownName.includes(code as string))
        .map((marker) => model.getValueInRange(marker)),
    ),
  ];
  const project = cellAt(model.uri)?.project;
  const names = namesAt(markers);
  if (project === undefined || names.length === 0) return [];
  const exported = await project.exports();
  if (exported === null || model.isDisposed()) return [];

  const source = model.getValue();
  const all = importables(exported, project.of.cells(), source);
  const fix = (title: string, { start, length, text }: Edit) => {
    const range = monaco.Range.fromPositions(model.getPositionAt(start), model.getPositionAt(start + length));
    const edits = [{ resource: model.uri, versionId: model.getVersionId(), textEdit: { range, text } }];
    return { title, kind: "quickfix", isPreferred: true, diagnostics: [...markers], edit: { edits } };
  };
  const fixes = names
    .flatMap((name) => importsFor(name, all))
    .map((each) => fix(`Import ${each.name} from "${each.module}"`, importEdit(source, each)));
  const missing = namesAt(
    monaco.editor.getModelMarkers({ resource: model.uri }) as monaco.editor.IMarkerData[],
  )
    .map((name) => importsFor(name, all))
    .flatMap((choices) => (choices.length === 1 ? choices : []));
  if (fixes.length === 0 || missing.length < 2) return fixes;
  return [
    ...fixes,
    fix("Add all missing imports", { start: 0, length: source.length, text: withImports(source, missing) }),
  ];
}
