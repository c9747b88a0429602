"use client";
import { testId } from "@lightcone/notebook/exercises";
import { useId, useRef, useState, type ReactNode } from "react";
import { Cell, type CellProps } from "../cell/cell.tsx";
import { useBeside } from "../cell/use-beside.ts";
import { passedAnswer } from "../../session/accepted.ts";
import { exerciseAnchor } from "../../ui/page/anchors.ts";
import { useLesson } from "../../ui/page/context.ts";
import { useIsHydrated } from "../../ui/hydration.ts";
import { useLoaded } from "../../ui/use-loaded.ts";
import { words as loadingWords } from "../../ui/words.ts";
import { useWorkbenchDialog } from "../cell/workbench-opener.tsx";
import { Html } from "./html.tsx";
import { words } from "./words.ts";
import { useTextLanguage } from "../../ui/page/language.tsx";
import { Label } from "../../ui/label.tsx";

export type ExerciseProps = {
  readonly id: string;
  /** The first lines of the starter code, which are folded. */
  readonly imports?: CellProps["imports"];
  /** The task. */
  readonly children: ReactNode;
};

/** An exercise: the task, the answer as an ordinary cell, hints, the solution and the verdict. */
export function Exercise({ id, imports, children }: ExerciseProps) {
  const { session, state } = useLesson(testId(id));
  const exercise = session.lesson.exercises?.find((one) => one.id === id);
  if (exercise === undefined) throw new Error(`The lesson “${session.lesson.slug}” has no exercise “${id}”.`);
  const titleId = useId();
  const isAlive = useIsHydrated();
  const [hints, setHints] = useState(0);
  const [isSolutionOpen, setSolutionOpen] = useState(false);
  const [isReceiptOpen, setReceiptOpen] = useState(false);
  const workbench = useWorkbenchDialog();
  const attempt = useRef<HTMLDivElement>(null);
  const isBeside = useBeside(attempt, state.cells[id]!.editing);
  const done = state.done[id];
  const own = passedAnswer(state, id);
  const test = state.cells[testId(id)]!;
  const answer = state.cells[id]!.source;
  const isAsked = isSolutionOpen || isReceiptOpen;
  const views = useLoaded(isAsked || test.run.phase !== "none", () => import("./verdict-view.tsx"));
  const isChangedSince = own !== null && own !== answer;
  const isChecking = test.run.phase === "running";
  const all = exercise.hintsHtml.length;
  const language = useTextLanguage();
  const task = (
    <div className="lc-task" {...language}>
      {children}
    </div>
  );
  const help = (
    <>
      <div className="lc-exercise-bar">
        <button
          type="button"
          className="lc-button lc-check"
          hidden={workbench.Dialog !== null}
          disabled={!isAlive}
          onClick={(event) => {
            if (!isChecking) session.check(id);
            else if (event.detail < 2) session.stopRun(testId(id)); // the second click of a double click on Check must not stop it
          }}
        >
          {isChecking ? words.stop : words.check}
        </button>
        {all > 0 && (
          <button
            type="button"
            className="lc-button"
            disabled={!isAlive || hints === all}
            onClick={() => setHints(hints + 1)}
          >
            {words.hint(Math.min(hints + 1, all), all)}
          </button>
        )}
        {!exercise.gradedNote && (
          <button
            type="button"
            className="lc-button"
            disabled={!isAlive}
            aria-expanded={isSolutionOpen}
            onClick={() => setSolutionOpen(!isSolutionOpen)}
          >
            {isSolutionOpen ? words.hideSolution : words.showSolution}
          </button>
        )}
        {done !== undefined && done.receipt !== null && !(exercise.gradedNote && exercise.assignments) && (
          <button
            type="button"
            className="lc-button"
            aria-expanded={isReceiptOpen}
            onClick={() => setReceiptOpen(!isReceiptOpen)}
          >
            {words.receipt}
          </button>
        )}
      </div>
      {done !== undefined && done.receipt !== null && own === null && (
        <p className="lc-remark">{words.testChanged}</p>
      )}
      {isChangedSince && (
        <p className="lc-remark">
          {words.changedSince}{" "}
          <button
            type="button"
            className="lc-button"
            onClick={() => session.savedWork.choose(id, { source: own, original: state.cells[id]!.original })}
          >
            {words.restore}
          </button>
        </p>
      )}
      <div role="status" className="lc-hints">
        {hints > 0 && (
          <ol aria-label={words.hints}>
            {exercise.hintsHtml.slice(0, hints).map((html) => (
              <li key={html}>
                <Html html={html} />
              </li>
            ))}
          </ol>
        )}
      </div>
      {(views === "failed" || (isAsked && views === null)) && (
        <p className="lc-panel">{views === null ? loadingWords.loading : loadingWords.notLoaded}</p>
      )}
      {views !== null && views !== "failed" && (
        <>
          {isReceiptOpen && done !== undefined && <views.ReceiptForm exercise={id} receipt={done.receipt} />}
          {isSolutionOpen && <views.Solution mine={answer} solution={exercise.solution} />}
        </>
      )}
    </>
  );
  const verdict = views !== null && views !== "failed" && (
    <>
      <views.VerdictView exercise={exercise} run={test.run} answer={answer} />
      {test.run.phase === "ended" && <views.IgnoredChanges exercise={id} />}
    </>
  );
  return (
    <>
      <section className="lc-exercise" lang="en" dir="ltr" id={exerciseAnchor(id)} aria-labelledby={titleId}>
        <header className="lc-exercise-head">
          <p id={titleId}>
            <span className="lc-kind">{words.exercise}</span>{" "}
            <span {...language}>
              <Label text={exercise.title} html={exercise.titleHtml} />
            </span>
          </p>
          {/* Always in the page, so that nothing moves when the reader solves the exercise. */}
          <p className="lc-solved" data-solved={done !== undefined}>
            {done !== undefined && <>✓ {isChangedSince ? words.solvedEarlier : words.solved}</>}
          </p>
        </header>
        {workbench.Dialog === null && task}
        <div className="lc-attempt" ref={attempt} data-beside={isBeside || undefined}>
          <div className="lc-program">
            <Cell id={id} recorded={null} imports={imports} onExpand={workbench.open} />
            {workbench.hasFailed && <p role="alert">{loadingWords.notLoaded}</p>}
            {workbench.Dialog === null && help}
          </div>
          <div className="lc-result">{workbench.Dialog === null && verdict}</div>
        </div>
        {exercise.assignments?.map(({ title, href }) => (
          <p className="lc-remark" key={href}>
            {words.partOf} <a href={href}>{title}</a>.
          </p>
        ))}
        {exercise.gradedNote && <p className="lc-remark">{exercise.gradedNote}</p>}
        {exercise.usedBy.length > 0 && (
          <p className="lc-remark">
            {own === null
              ? exercise.gradedNote
                ? words.cellsWait
                : words.cellsUseReference
              : isChangedSince
                ? words.cellsUseEarlier
                : words.cellsUseOwn}
          </p>
        )}
      </section>
      {workbench.Dialog !== null && (
        <workbench.Dialog
          cell={id}
          name={exercise.title}
          task={
            <>
              {task}
              {help}
            </>
          }
          result={
            test.run.phase === "none" || views === "failed" ? (
              <p className="lc-remark">{views === "failed" ? loadingWords.notLoaded : words.notChecked}</p>
            ) : (
              verdict
            )
          }
          check={{
            label: words.check,
            run: () => session.check(id),
            stop: isChecking ? () => session.stopRun(testId(id)) : null,
          }}
          onClose={workbench.close}
        />
      )}
    </>
  );
}
