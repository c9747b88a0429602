import { useMemo } from "react";
import type { LessonState } from "@lightcone/session/lesson-state";
import type { Mark } from "../../ui/editor.ts";
import { useNotebook } from "../../ui/page/context.ts";
import { isLoaded, useLoaded } from "../../ui/use-loaded.ts";
import { marksOf } from "./marks.ts";

/** The failed lines of a cell. Each has the words of its hint if there is one, and else those of its error. */
export function useMarks({ cells, checks }: LessonState, id: string): readonly Mark[] {
  const { project } = useNotebook(null);
  const marks = useMemo(() => marksOf({ cells, checks }, id), [cells, checks, id]);
  const hasErrors = marks.some(({ isCall }) => !isCall);
  const help = useLoaded(hasErrors, () => import("./language-help.tsx"));
  return useMemo(
    () => (hasErrors && isLoaded(help) ? help.withHints(marks, id, project) : marks),
    [hasErrors, help, marks, id, project],
  );
}
