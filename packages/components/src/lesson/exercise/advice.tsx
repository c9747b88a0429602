import { verdictMessages } from "@lightcone/base";
import { addExpectedTypes } from "@lightcone/cells/habits";
import type { Judgment } from "@lightcone/contract";
import { useMemo } from "react";
import { hintsFor, ProblemList } from "../cell/language-help.tsx";
import { ImportOffer } from "../reference/import-offer.tsx";
import { useTypeErrors } from "../reference/use-type-errors.ts";
import { useNotebook } from "../../ui/page/context.ts";
import { useMessages } from "../../ui/page/language.tsx";
import type { ExerciseData } from "@lightcone/session/lesson";
import type { CellSource } from "@lightcone/session/result";
import { lessonIn } from "@lightcone/session/session";
import { Feedback, type Suspects } from "./feedback.tsx";

export type AdviceProps = {
  readonly exercise: Pick<ExerciseData, "id"> & Suspects;
  readonly chain: readonly CellSource[];
  readonly judgment: Judgment | null;
  /** Whether a `catch` has hidden the error of a missing name, which may be the real cause. */
  readonly hasCaughtName: boolean;
};

/** The hints on an answer, and its code with the types of the starter. */
export function useLanguageHints(id: string, chain: readonly CellSource[]) {
  const { session, project } = useNotebook(null);
  const lesson = lessonIn(session);
  const { start = "", scene } = lesson?.exercises?.find((one) => one.id === id) ?? {};
  return useMemo(() => {
    const answer = chain.find((cell) => cell.id === id);
    // The initial code has no type errors, so it need not load the compiler.
    if (answer === undefined || answer.source === start) return { hints: [], typed: null };
    const implied = [...(project.implied ?? []), ...project.entryPoints.impliedBy(chain)];
    const hints = hintsFor({ ...answer, isNodeMemory: scene !== undefined }, [...chain, ...implied], start);
    return { hints, typed: addExpectedTypes(answer.source, start) };
  }, [chain, id, project, start, scene]);
}

/** Help after a check. Mistakes in the language come first, because they make advice about ideas misleading. */
export function Advice({ exercise, chain, judgment, hasCaughtName }: AdviceProps) {
  const { id } = exercise;
  const t = useMessages(verdictMessages);
  const { hints, typed } = useLanguageHints(id, chain);
  const hasPassed = judgment?.passes === true;
  const typeErrors = useTypeErrors(id, hasPassed ? null : typed)
    .filter(({ line }) => !hints.some((hint) => hint.line === line && hint.isCertain))
    .map(({ line, message }) => ({ cell: id, line, message }));
  if (hasPassed) {
    const mistakes = hints.filter(({ isCertain }) => isCertain);
    return <ProblemList title="This code may not do what you expect" problems={mistakes} cell={id} />;
  }
  return (
    <>
      <div>
        <ProblemList title="Look at these lines first" problems={hints} cell={id} />
        {typeErrors.length > 0 && (
          <details className="lc-more-help">
            <summary>{t.node("typeErrors", { count: typeErrors.length })}</summary>
            <ProblemList title="Type errors" problems={typeErrors} cell={id} />
          </details>
        )}
      </div>
      {judgment && <ImportOffer cell={id} name={missingNameIn(typeErrors)} />}
      {judgment && (
        <Feedback judgment={judgment} suspects={exercise} hasHints={hints.length > 0 || hasCaughtName} />
      )}
    </>
  );
}

/** TypeScript gives the name only in its message. */
const missingNameIn = (typeErrors: readonly { readonly message: string }[]) =>
  typeErrors.map(({ message }) => /Cannot find name '([\w$]+)/.exec(message)?.[1]).find(Boolean);
