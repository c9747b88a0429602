import { findExtraBracket } from "@lightcone/cells/extra-bracket";
import { monaco } from "./load-monaco.ts";
import { cellAt } from "./virtual-project.ts";

/** The compiler's markers have the name of its language. */
const owner = "typescript";

/**
 * Underlines an extra bracket, as a run would. It replaces the compiler's markers, which blame the last bracket of the
 * code and the correct lines before it.
 */
export function markExtraBrackets(): void {
  monaco.editor.onDidChangeMarkers((resources) => {
    for (const resource of resources) {
      const model = monaco.editor.getModel(resource);
      if (model === null || cellAt(resource) === null) continue;
      if (monaco.editor.getModelMarkers({ owner, resource }).every(({ code }) => code === undefined))
        continue;
      const extra = findExtraBracket(model.getValue());
      if (extra === null) continue;
      // Unlike the compiler's, this marker has no code, so it is not replaced again.
      const { line, column, message, hint } = extra;
      const range = new monaco.Range(line, column, line, column + 1);
      const severity = monaco.MarkerSeverity.Error;
      monaco.editor.setModelMarkers(model, owner, [
        { ...range.toJSON(), severity, message: `${message} ${hint}` },
      ]);
    }
  });
}
