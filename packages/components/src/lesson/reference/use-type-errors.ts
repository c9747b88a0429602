import { useEffect, useState } from "react";
import { useNotebook } from "../../ui/page/context.ts";
import { canAffordCompiler } from "../../editor/choose-editor.ts";
import type { TypeProblem } from "../../ui/editor.ts";

const none: readonly TypeProblem[] = [];

/**
 * The errors that the editor would underline if the cell had this source. There are none for null, while the compiler
 * works, if it cannot be loaded, and on devices that save data or have little memory.
 */
export function useTypeErrors(cell: string, source: string | null): readonly TypeProblem[] {
  const { project } = useNotebook(null);
  const [found, setFound] = useState({ source, errors: none });
  useEffect(() => {
    if (source === null || !canAffordCompiler()) return;
    let isGone = false;
    import("../../editor/monaco/type-errors.ts")
      .then(({ typeErrorsOf }) => typeErrorsOf(project, cell, source))
      .then((errors) => isGone || setFound({ source, errors }))
      .catch((cause: unknown) => console.warn("The types could not be checked.", cause));
    return () => void (isGone = true);
  }, [project, cell, source]);
  return found.source === source ? found.errors : none;
}
