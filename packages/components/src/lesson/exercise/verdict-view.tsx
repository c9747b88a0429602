import { cellMessages, isEnglish, sceneMessages, type Translator, verdictMessages } from "@lightcone/base";
import { type Judgment, judgmentIn } from "@lightcone/contract";
import { translatedFinding } from "@lightcone/diagrams/failure";
import { parseTestId, toTestId } from "@lightcone/cells/exercises";
import { explainedJudgment, firstFailureOf } from "@lightcone/diagrams/findings";
import { useMemo } from "react";
import { EventLinks } from "../../figures/prints/event-links.tsx";
import { Exception } from "../cell/exception.tsx";
import { isInService } from "../cell/exception-origin.ts";
import { CaughtNames, useCaughtNames } from "../cell/caught-names.tsx";
import { OriginalError, ProblemList } from "../cell/language-help.tsx";
import { useNamedCells } from "../../ui/page/named-cells.ts";
import { cellName } from "@lightcone/session/cell-name";
import { LineLink } from "../../ui/page/line-link.tsx";
import { WithLinks } from "../../ui/page/with-links.tsx";
import { TestResult } from "../../figures/debug/test-result.tsx";
import { SweepUnderWay } from "../../figures/shown/shown-view.tsx";
import { countOfFailures } from "@lightcone/session/judgment";
import type { ExerciseData } from "@lightcone/session/lesson";
import type { Run, SceneRuns } from "@lightcone/session/lesson-state";
import { type Phrase, phrase, runningText } from "@lightcone/session/words";
import { ErrorLinks } from "../reference/error-links.tsx";
import type { CellError } from "@lightcone/session/result";
import { longLimit } from "@lightcone/session/time-limits";
import { Advice, useLanguageHints } from "./advice.tsx";
import { AnswerOutputs, outputsOfAnswer } from "./answer-outputs.tsx";
import { besideScene } from "./beside-scene.ts";
import { caughtCause } from "./caught-cause.ts";
import { feedbackFor } from "./feedback.tsx";
import { errorOfAnswer, judgmentOfAnswer } from "./own-code.ts";
import { SceneErrors } from "./scene-errors.tsx";
import { SpokenVerdict } from "./spoken-verdict.tsx";
import { useInView } from "./use-in-view.ts";
import { useSlip } from "./use-slip.ts";
import { usePossibleMistakes } from "./use-possible-mistakes.ts";
import { Withstood } from "./withstood.tsx";
import { Checklist } from "../cell/checklist.tsx";
import { useMessages } from "../../ui/page/language.tsx";
import { StatusText } from "../cell/status.tsx";

const texts = {
  slow: "The check ran out of time.",
  tryLonger: "Your computer may just be busy. Press Check again to give it more time.",
} as const;

type Props = {
  readonly exercise: Pick<ExerciseData, "id" | "wrong" | "scene">;
  /** The cell of the test, unless it is the exercise's only one. */
  readonly test?: string;
  readonly run: Run;
  readonly answer: string;
  /** If the exercise's scene is next to this result: what it shows. */
  readonly sceneRuns?: SceneRuns | "pending" | undefined;
  /** False if the caller has a headline of its own, and shows `OldNote` above that. */
  readonly showsOldNote?: boolean;
};

/** The result of the last check: what went wrong, feedback on known mistakes, and the run that shows it. */
export function VerdictView({
  exercise: given,
  test = toTestId(given.id),
  run,
  answer,
  sceneRuns,
  showsOldNote = true,
}: Props) {
  const exercise = { ...given, ...usePossibleMistakes(given, run) };
  const t = useMessages(verdictMessages);
  const common = useMessages(cellMessages);
  const { judgment: whole, error: ending } = useMemo(() => outcomeOf(run, test), [run, test]);
  const caught =
    useCaughtNames({ id: test, here: exercise.id })?.filter(({ cell }) => cell === exercise.id) ?? [];
  const hasCaughtName = caught.length > 0;
  const cause = ending && caught[0] ? caughtCause(ending, caught[0]) : null;
  const error = cause ?? ending;
  const isCaughtNameTold = cause !== null && caught.length === 1;
  const wording = useMessages(sceneMessages);
  const judgment = useMemo(() => {
    if (whole === null) return null;
    const translated = { ...whole, findings: whole.findings.map((one) => translatedFinding(one, wording)) };
    return sceneRuns ? besideScene(translated, sceneRuns) : translated;
  }, [whole, sceneRuns, wording]);
  const isOld = isOldResult(run, exercise.id, answer);
  const { hints } = useLanguageHints(exercise.id, run.phase === "ended" ? run.chain : []);
  const slip = useSlip(hints, { error, judgment: whole, caught }, exercise.scene);
  const box = useInView(run.phase === "ended" && !isOld && error?.kind !== "stopped" ? run : null, {
    withScene: judgment !== null && slip === undefined,
  });
  const advice = run.phase === "ended" && slip === undefined && (
    <Advice exercise={exercise} chain={run.chain} judgment={judgment} hasCaughtName={hasCaughtName} />
  );
  const hasAdvice =
    hints.length > 0 ||
    hasCaughtName ||
    (judgment !== null && feedbackFor(judgment, exercise)?.isLater === false);
  const headline = headlineOf(judgment, t, common);
  const hasOutputs = run.phase === "ended" && outputsOfAnswer(run.result).length > 0;
  const errorHint = error?.hint;
  const details = (
    <>
      {errorHint && !hints.some(({ message }) => message.includes(errorHint)) && (
        <p className="lc-remark">
          <WithLinks text={errorHint} here={exercise.id} />
        </p>
      )}
      {error !== null && <ErrorLinks error={error} />}
      {run.phase === "ended" && !isOld && error?.kind !== "stopped" && !isCaughtNameTold && (
        <CaughtNames id={test} here={exercise.id} />
      )}
      {run.phase === "ended" && error?.kind !== "stopped" && (
        <TestResult cell={test}>
          <EventLinks result={run}>
            {judgment === null && advice}
            {error !== null && (
              <Exception
                kind={error.kind}
                callers={error.callers}
                during={error.during}
                cell={exercise.id}
                hasSeed={exercise.scene === undefined}
                isTold={sceneRuns !== undefined && hasOutputs && isInService(error.during)}
              />
            )}
            {judgment !== null && exercise.scene !== undefined && <SceneErrors scene={exercise.scene} />}
            {hasOutputs && <AnswerOutputs result={run.result} />}
            {judgment !== null && (
              <Checklist
                judgment={judgment}
                result={run}
                cell={exercise.id}
                verdict={hasOutputs ? null : t.node("notYet")}
                advice={advice}
                hasAdvice={hasAdvice}
                isBrief={sceneRuns !== undefined}
              />
            )}
          </EventLinks>
        </TestResult>
      )}
    </>
  );
  return (
    <div ref={box} className="lc-verdict-box" data-earlier={isOld || undefined} {...t.english}>
      <div role="status" className="lc-unseen">
        {run.phase === "ended" && (
          <SpokenVerdict
            exercise={exercise}
            run={run}
            hasAdvice={hasAdvice}
            hasCaughtName={hasCaughtName}
            judgment={judgment}
            slip={slip}
            headline={error ? spokenError(error, exercise.id, t) : headline}
          />
        )}
      </div>
      {showsOldNote && <OldNote run={run} cell={exercise.id} answer={answer} />}
      {slip === undefined ? (
        <>
          <p
            className={`lc-verdict-line ${judgment?.passes === true ? "lc-passed" : ""}`}
            data-in-scene={judgment !== null && firstFailureOf(judgment) !== undefined && !hasOutputs}
          >
            {run.phase === "running" && <StatusText {...runningText(run, common)} here={exercise.id} />}
            {error !== null && <ErrorLine error={error} id={exercise.id} />}
            {run.phase === "ended" && error === null && <StatusText {...headline} here={exercise.id} />}
          </p>
          {run.phase === "running" && run.work !== null && <SweepUnderWay texts={run.work.texts} />}
          {judgment?.passes && <Withstood findings={judgment.findings} />}
          {details}
        </>
      ) : (
        <>
          <p className="lc-verdict-line">
            <ErrorLine error={{ ...slip, kind: "syntax" }} id={exercise.id} />
          </p>
          <ProblemList
            title="Also look at these lines"
            problems={hints.filter((hint) => hint !== slip && hint.isCertain)}
            cell={exercise.id}
          />
          <OriginalError>
            {error !== null && (
              <p>
                <ErrorLine error={error} id={exercise.id} />
              </p>
            )}
            {details}
          </OriginalError>
        </>
      )}
    </div>
  );
}

type OldNoteProps = Pick<Props, "run" | "answer"> & { readonly cell: string };

/** Says that the answer has changed since the check. It comes first, so that nobody takes the verdict for that of the new code. */
export function OldNote({ run, cell, answer }: OldNoteProps) {
  const t = useMessages(verdictMessages);
  return isOldResult(run, cell, answer) && <p className="lc-remark lc-old-note">{t.node("old")}</p>;
}

/** A stopped check has no result that could be old. */
const isOldResult = (run: Run, cell: string, answer: string): boolean =>
  run.phase === "ended" &&
  run.result.error?.kind !== "stopped" &&
  run.chain.some(({ id, source }) => id === cell && source !== answer);

function outcomeOf(run: Run, test: string) {
  if (run.phase !== "ended") return { judgment: null, error: null };
  const found = judgmentIn(run.result);
  const judgment = found && explainedJudgment(found);
  const { error } = run.result;
  // The test of a lab's stage has no such cell: the reader has written the whole program.
  const answer = run.chain.find(({ id }) => toTestId(id) === test);
  if (answer === undefined)
    return { judgment: judgment && withoutCoverage(judgment), error: error && withoutBlame(error) };
  return {
    judgment: judgment && judgmentOfAnswer(judgment, answer),
    error: error && withoutBlame(errorOfAnswer(error, answer)),
  };
}

/** The coverage of a passing check is for the lab's author. It lists expected answers, such as 409, as error statuses. */
const withoutCoverage = (judgment: Judgment): Judgment => ({
  ...judgment,
  findings: judgment.findings.map((finding) => {
    const { tested: _, ...rest } = finding;
    return finding.passes ? rest : finding;
  }),
});

/** Running out of time once says nothing about the answer, unless one of its loops was running then. */
function withoutBlame(error: CellError): CellError {
  if (error.detail?.code !== "stalled") return error;
  const loop = error.line === null ? "" : `${error.hint} `;
  const hint = error.detail.seconds < longLimit.stallSeconds ? loop + texts.tryLonger : error.hint;
  return { ...error, message: texts.slow, hint };
}

type Words = Translator<typeof verdictMessages>;

function verdictPhrase(t: Words, key: "noJudgment" | "passed" | "beforeFailures" | "stopped"): Phrase {
  const mark = t.mark(key);
  return { text: t(key), ...(!isEnglish(mark.lang) && { mark }) };
}

function headlineOf(judgment: Judgment | null, t: Words, common: Translator<typeof cellMessages>): Phrase {
  if (judgment === null) return verdictPhrase(t, "noJudgment");
  if (judgment.passes) return verdictPhrase(t, "passed");
  const start = verdictPhrase(t, "beforeFailures");
  const count = phrase(common, ...countOfFailures(judgment));
  const isOneLanguage = start.mark?.lang === count.mark?.lang;
  return isOneLanguage ? { ...count, text: `${start.text} ${count.text}` } : count;
}

function spokenError({ kind, cell, line, message, hint }: CellError, id: string, t: Words): Phrase {
  if (kind === "stopped") return verdictPhrase(t, "stopped");
  return { text: `${cell === id && line !== null ? `Line ${line}: ` : ""}${message} ${hint ?? ""}` };
}

function ErrorLine({
  error: { kind, cell, line, column, message, detail },
  id,
}: {
  readonly error: Pick<CellError, "kind" | "cell" | "line" | "message" | "detail"> &
    Partial<Pick<CellError, "column">>;
  readonly id: string;
}) {
  const t = useMessages(verdictMessages);
  const name = cellName(useNamedCells(), cell, id);
  if (kind === "stopped") return t.node("stopped");
  // The test works with the reference solution, so its lines would only distract from the answer.
  if (parseTestId(cell) !== null) {
    return (
      <WithLinks text={detail?.code === "stalled" ? message : `Your code could not be checked. ${message}`} />
    );
  }
  const place = `${cell === id ? "Your code" : `In ${name}`}${line === null ? "" : `, line ${line}`}`;
  return (
    <>
      <LineLink cell={cell} line={line} column={column}>
        {place}
      </LineLink>
      : <WithLinks text={message} here={id} />
    </>
  );
}
