import { exerciseOfTest, testId } from "@lightcone/notebook/exercises";
import { useMemo } from "react";
import { EventLinks } from "../../figures/prints/event-links.tsx";
import { Exception } from "../cell/exception.tsx";
import { useNamedCells } from "../../ui/page/named-cells.ts";
import { cellName } from "../../session/cell-name.ts";
import { LineLink } from "../../ui/page/line-link.tsx";
import { Outputs } from "../cell/outputs.tsx";
import { WithLinks } from "../../ui/page/with-links.tsx";
import { AskPictureContext } from "../../figures/context.ts";
import { TestResult } from "../../figures/debug/test-result.tsx";
import { SweepUnderWay } from "../../figures/shown/shown-view.tsx";
import { useNotebook } from "../../ui/page/context.ts";
import { countOfFailures, judgmentIn, type Judgment } from "../../session/judgment.ts";
import type { ExerciseData } from "../../session/lesson.ts";
import type { Run } from "../../session/lesson-state.ts";
import { runningText } from "../../session/words.ts";
import { ErrorLinks } from "../reference/error-links.tsx";
import type { CellError, CellResult } from "../../session/result.ts";
import { DiffView } from "../saved-work/diff-view.tsx";
import { useLoaded } from "../../ui/use-loaded.ts";
import { words } from "../../ui/words.ts";
import { Advice } from "./advice.tsx";
import { errorOfAnswer, judgmentOfAnswer } from "./own-code.ts";
import { useInView } from "./use-in-view.ts";
import { Checklist, opensWithScene } from "../cell/checklist.tsx";

export { IgnoredChanges } from "./ignored-changes.tsx";
export { ReceiptForm } from "./receipt-form.tsx";

const texts = {
  solution: "Reference solution",
  solutionDiff: "Changes from your code to the reference solution (- your code, + reference)",
  passed: "Correct: all checks pass.",
  stopped: "You stopped the check.",
  old: "This result is for an earlier version of your code.",
  noJudgment: "The test returned no result. This is a bug in the course. Please report it.",
} as const;

type Props = {
  readonly exercise: Pick<ExerciseData, "id" | "wrong">;
  /** The cell of the test, unless it is the exercise's only one. */
  readonly test?: string;
  readonly run: Run;
  readonly answer: string;
};

/** The result of the last check: what went wrong, feedback on known mistakes, and the run that shows it. */
export function VerdictView({ exercise, test = testId(exercise.id), run, answer }: Props) {
  const { judgment, error } = useMemo(() => outcomeOf(run, test), [run, test]);
  const isOld =
    run.phase === "ended" && run.chain.some(({ id, source }) => id === exercise.id && source !== answer);
  const box = useInView(run.phase === "ended" && !isOld && error?.kind !== "stopped" ? run : null);
  const advice = run.phase === "ended" && (
    <Advice exercise={exercise} chain={run.chain} judgment={judgment} />
  );
  return (
    <div ref={box} className="lc-verdict-box">
      <p
        role="status"
        className={`lc-verdict-line ${judgment?.passes === true ? "lc-passed" : ""}`}
        data-in-scene={judgment !== null && opensWithScene(judgment)}
      >
        {run.phase === "running" && <WithLinks text={runningText(run)} here={exercise.id} />}
        {judgment !== null && headline(judgment)}
        {error !== null && <ErrorLine error={error} id={exercise.id} />}
        {run.phase === "ended" && judgment === null && error === null && texts.noJudgment}
      </p>
      {run.phase === "running" && run.work !== null && <SweepUnderWay texts={run.work.texts} />}
      {error?.hint && (
        <p className="lc-remark">
          <WithLinks text={error.hint} here={exercise.id} />
        </p>
      )}
      {error !== null && <ErrorLinks error={error} />}
      {isOld && <p className="lc-remark">{texts.old}</p>}
      {run.phase === "ended" && error?.kind !== "stopped" && (
        <TestResult cell={test}>
          <EventLinks result={run}>
            {judgment === null && advice}
            {error !== null && (
              <Exception kind={error.kind} callers={error.callers} during={error.during} cell={exercise.id} />
            )}
            {judgment !== null && (
              <Checklist
                judgment={judgment}
                result={run}
                cell={exercise.id}
                verdict="Not yet."
                advice={advice}
              />
            )}
            <TestOutputs result={run.result} />
          </EventLinks>
        </TestResult>
      )}
    </div>
  );
}

function outcomeOf(run: Run, test: string) {
  if (run.phase !== "ended") return { judgment: null, error: null };
  const judgment = judgmentIn(run.result);
  const { error } = run.result;
  // The test of a lab's stage has no such cell: the reader has written the whole program.
  const answer = run.chain.find(({ id }) => testId(id) === test);
  if (answer === undefined) return { judgment, error };
  return {
    judgment: judgment && judgmentOfAnswer(judgment, answer),
    error: error && errorOfAnswer(error, answer),
  };
}

const headline = (judgment: Judgment): string =>
  judgment.passes ? texts.passed : `Not yet: ${countOfFailures(judgment)}`;

function ErrorLine({
  error: { kind, cell, line, message },
  id,
}: {
  readonly error: CellError;
  readonly id: string;
}) {
  const name = cellName(useNamedCells(), cell, id);
  if (kind === "stopped") return texts.stopped;
  // The test works with the reference solution, so its lines would only distract from the answer.
  if (exerciseOfTest(cell) !== null) {
    const subject = kind === "timeout" ? "Your code did not finish" : "Your code could not be checked";
    return <WithLinks text={`${subject}. ${message}`} />;
  }
  const place = `${cell === id ? "Your code" : `In ${name}`}${line === null ? "" : `, line ${line}`}`;
  return (
    <>
      <LineLink cell={cell} line={line}>
        {place}
      </LineLink>
      : <WithLinks text={message} here={id} />
    </>
  );
}

/** A test may call the answer outside of its checks. These are the prints of such calls, and the picture of an exception. */
function TestOutputs({ result: { cell, outputs, error } }: { readonly result: CellResult }) {
  const { session } = useNotebook(null);
  if (error !== null)
    return (
      <AskPictureContext value={(shown, question) => session.ask(cell, { shown, question })}>
        <Outputs outputs={outputs} />
      </AskPictureContext>
    );
  const prints = outputs.filter(({ kind }) => kind === "console" || kind === "omitted");
  return (
    prints.length > 0 && (
      <details className="lc-more-help">
        <summary>Prints of all runs</summary>
        <Outputs outputs={prints} />
      </details>
    )
  );
}

/** The reference solution, as a difference from the reader's code. */
export function Solution({ mine, solution }: { readonly mine: string; readonly solution: string }) {
  const loaded = useLoaded(true, () => import("../../session/saved-work/merge.ts"));
  if (loaded === null || loaded === "failed")
    return <p className="lc-panel">{loaded === null ? words.loading : words.notLoaded}</p>;
  return (
    <section className="lc-panel lc-solution" aria-label={texts.solution}>
      <p>{texts.solutionDiff}</p>
      <DiffView lines={loaded.diff(mine, solution)} label={texts.solutionDiff} />
    </section>
  );
}
