import { exerciseOfTest, feedbackOn, testId } from "@lightcone/notebook/exercises";
import { type PropsWithChildren, useId, useState } from "react";
import { EarlierSeed } from "../diagram/debug/earlier-seed.tsx";
import { EvidencePicture, ShowEvidence } from "../diagram/debug/evidence.tsx";
import { TestResult } from "../diagram/debug/test-result.tsx";
import { SweepUnderWay } from "../diagram/shown/shown-view.tsx";
import { judgmentIn, type Finding, type Judgment } from "../notebook/judgment.ts";
import type { ExerciseData } from "../notebook/lesson.ts";
import type { Run } from "../notebook/lesson-state.ts";
import { runningText } from "../notebook/words.ts";
import type { CellError } from "../result.ts";
import { DiffView } from "../saved-work/diff-view.tsx";
import { useLoaded } from "../use-loaded.ts";
import { words } from "../words.ts";
import { Html } from "./html.tsx";

export { IgnoredChanges } from "./ignored-changes.tsx";
export { ReceiptForm } from "./receipt-form.tsx";

const texts = {
  solution: "Reference solution",
  solutionDiff: "Changes from your code to the reference solution (- your code, + reference)",
  passed: "Correct: all checks pass.",
  failed: (failing: number, all: number) =>
    `Not yet: ${failing} of ${all} checks ${failing === 1 ? "fails" : "fail"}.`,
  stopped: "You stopped the check.",
  old: "This result is for an earlier version of your code.",
  noJudgment: "The test returned no result. This is a bug in the course. Please report it.",
  smallest: (check: string) => `Smallest failing execution found: ${check}`,
  story: "Show as text",
} as const;

type Props = { readonly exercise: ExerciseData; readonly run: Run; readonly answer: string };

/** The result of the last check: every finding, feedback on known mistakes, and the smallest failing execution. */
export function VerdictView({ exercise, run, answer }: Props) {
  const judgment = run.phase === "ended" ? judgmentIn(run.result) : null;
  const error = run.phase === "ended" ? run.result.error : null;
  const isOld =
    run.phase === "ended" && run.chain.some(({ id, source }) => id === exercise.id && source !== answer);
  return (
    <div className="lc-verdict-box">
      <p role="status" className={`lc-verdict-line ${judgment?.passes === true ? "lc-passed" : ""}`}>
        {run.phase === "running" && runningText(run)}
        {judgment !== null && headline(judgment)}
        {error !== null && errorLine(error, exercise.id)}
        {run.phase === "ended" && judgment === null && error === null && texts.noJudgment}
      </p>
      {run.phase === "running" && run.work !== null && <SweepUnderWay texts={run.work.texts} />}
      {error?.hint && <p className="lc-remark">{error.hint}</p>}
      {isOld && <p className="lc-remark">{texts.old}</p>}
      {judgment !== null && (
        <TestResult cell={testId(exercise.id)}>
          <Findings judgment={judgment} exercise={exercise} />
          <EarlierSeed findings={judgment.findings} result={run} />
        </TestResult>
      )}
    </div>
  );
}

function headline({ passes, findings }: Judgment): string {
  return passes ? texts.passed : texts.failed(findings.filter((one) => !one.passes).length, findings.length);
}

function errorLine({ kind, cell, line, message }: CellError, id: string): string {
  if (kind === "stopped") return texts.stopped;
  const where = line === null ? "" : `, line ${line}`;
  if (cell === id) return `Your code${where}: ${message}`;
  return `${exerciseOfTest(cell) === null ? `Cell “${cell}”` : "The test"}${where}: ${message}`;
}

/** Recordings of the first release identify a wrong answer by the sentences of all failing checks. */
const firstSignature = (findings: readonly Finding[]) =>
  JSON.stringify(
    findings.filter(({ passes }) => !passes).map(({ check, reason }) => (reason ? [check, reason] : [check])),
  );

function Findings({ judgment, exercise }: { readonly judgment: Judgment; readonly exercise: ExerciseData }) {
  const { findings, passes, signature } = judgment;
  const known = passes
    ? undefined
    : (feedbackOn(signature, exercise.wrong) ??
      exercise.wrong.find(({ reason }) => reason === firstSignature(findings)));
  const [chosen, choose] = useState<string | null>(null);
  const drawable = findings.filter((one) => !one.passes && one.shows !== null);
  const shown = drawable.find(({ id }) => id === chosen) ?? drawable[0];
  return (
    <>
      {known !== undefined && <Html html={known.feedbackHtml} className="lc-feedback" />}
      <ul className="lc-findings">
        {findings.map((finding) => (
          <FindingLine key={finding.check} {...finding}>
            {drawable.length > 1 && drawable.includes(finding) && (
              <ShowEvidence finding={finding} isShown={finding === shown} onShow={choose} />
            )}
          </FindingLine>
        ))}
      </ul>
      {shown !== undefined && <Evidence key={shown.id} finding={shown} />}
    </>
  );
}

const FindingLine = ({ check, passes, says, children }: PropsWithChildren<Finding>) => (
  <li data-passes={passes}>
    <span className="lc-finding-mark">{passes ? "✓" : "✗"}</span>
    <span className="lc-unseen">{passes ? "Passes:" : "Fails:"}</span>
    <div>
      {check}
      {says !== null && <small>{says}</small>}
      {children}
    </div>
  </li>
);

function Evidence({ finding }: { readonly finding: Finding }) {
  const { check, shows } = finding;
  const id = useId();
  if (shows === null) return null;
  const { story } = shows;
  return (
    <div className="lc-evidence" role="group" aria-labelledby={id}>
      <p id={id}>{texts.smallest(check)}</p>
      <EvidencePicture finding={finding} />
      {story !== null && (
        <details>
          <summary>{texts.story}</summary>
          <pre className="lc-printed" tabIndex={0}>
            {story}
          </pre>
        </details>
      )}
    </div>
  );
}

/** The reference solution, as a difference from the reader's code. */
export function Solution({ mine, solution }: { readonly mine: string; readonly solution: string }) {
  const loaded = useLoaded(true, () => import("../saved-work/merge.ts"));
  if (loaded === null || loaded === "failed")
    return <p className="lc-panel">{loaded === null ? words.loading : words.notLoaded}</p>;
  return (
    <section className="lc-panel lc-solution" aria-label={texts.solution}>
      <p>{texts.solutionDiff}</p>
      <DiffView lines={loaded.diff(mine, solution)} label={texts.solutionDiff} />
    </section>
  );
}
