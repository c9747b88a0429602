import { missingAnnotations } from "@lightcone/mdx/lenient-types";
import type { Project, TypeProblem } from "../../ui/editor.ts";
import { watchForPauses } from "../pauses.ts";
import { monaco, startMonaco, type typescript } from "./load-monaco.ts";
import { folderOf, withLocalNames } from "./virtual-files.ts";
import { openProject } from "./virtual-project.ts";

export { downloadLibrary } from "./load-monaco.ts";

let checks = 0;

/** The type errors of a source among the other cells of its project, with or without an open editor. */
export async function typeErrorsOf(project: Project, cell: string, source: string): Promise<TypeProblem[]> {
  const pauses = watchForPauses();
  await startMonaco(pauses.nextStep).finally(pauses.end);
  const virtual = openProject(project);
  // Each check has its own file, because the language service remembers files by name and version.
  // It lies beside the cell's file, so that imports of a lab's supplied files work.
  const uri = monaco.Uri.parse(`${folderOf(project.slug)}/${cell}.check-${++checks}.ts`);
  const model = monaco.editor.createModel(withLocalNames(project.cells(), cell, source), "typescript", uri);
  try {
    const service = await virtual.currentService(uri);
    // After a syntax error, the compiler only guesses what the code means.
    if ((await service.getSyntacticDiagnostics(uri.toString())).length > 0) return [];
    return (await service.getSemanticDiagnostics(uri.toString()))
      .filter(({ code }) => !missingAnnotations.includes(code))
      .map(({ start = 0, code, messageText }) => {
        const { lineNumber, column } = model.getPositionAt(start);
        return { line: lineNumber, column, code, message: summaryOf(messageText) };
      });
  } finally {
    model.dispose();
    virtual.close();
  }
}

/** The compiler explains an error from the outside in, so the end of its chain is the most specific part. */
function summaryOf(message: typescript.Diagnostic["messageText"]): string {
  // Nobody can install packages in a page.
  if (typeof message === "string") return message.replace(/ Do you need to install .*/, "");
  const chain = [message];
  for (const { next } of chain) if (next?.[0] !== undefined) chain.push(next[0]);
  return chain
    .slice(-2)
    .map(({ messageText }) => messageText)
    .join(" ");
}
