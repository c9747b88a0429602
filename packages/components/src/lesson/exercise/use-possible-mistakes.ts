import { isSameProgram } from "@lightcone/cells";
import { hasCode } from "@lightcone/cells/exercises";
import { useMemo } from "react";
import type { ExerciseData } from "@lightcone/session/lesson";
import type { Run } from "@lightcone/session/lesson-state";
import { lessonIn } from "@lightcone/session/session";
import type { Suspects } from "./feedback.tsx";
import { useNotebook } from "../../ui/page/context.ts";

/**
 * The wrong answers whose feedback may fit the checked code. None fits the starter: it often fails for the same reason as a wrong
 * answer, but the reader has not made that mistake. Nor does feedback fit that quotes code which the reader has not written.
 */
export function usePossibleMistakes({ id, wrong }: Pick<ExerciseData, "id" | "wrong">, run: Run): Suspects {
  const { session } = useNotebook(null);
  const start = lessonIn(session)?.exercises?.find((one) => one.id === id)?.start;
  const checked = run.phase === "ended" ? run.chain.find((cell) => cell.id === id)?.source : undefined;
  const isStarter = useMemo(
    () => start !== undefined && checked !== undefined && isSameProgram(checked, start),
    [checked, start],
  );
  if (isStarter) return { wrong: [] };
  return {
    wrong: wrong.filter(({ presumes = [] }) => presumes.every((code) => hasCode(checked ?? "", code))),
    pattern: run.phase === "ended" ? run.pattern : undefined,
  };
}
