import { cellMessages, verdictMessages } from "@lightcone/base";
import type { Finding, Judgment } from "@lightcone/contract";
import { detailsOf, failuresFirst, markOf, withoutRepeatedError } from "@lightcone/diagrams/failure";
import {
  explainedJudgment,
  failingRunOf,
  firstFailureOf,
  type TranslatedFinding,
} from "@lightcone/diagrams/findings";
import { type PropsWithChildren, type ReactNode, useContext, useId, useMemo, useRef, useState } from "react";
import { RunPrints } from "../../figures/prints/console.tsx";
import { CallingLines } from "./calling-lines.tsx";
import { Exception } from "./exception.tsx";
import { WithLinks } from "../../ui/page/with-links.tsx";
import { ShownByContext } from "../../figures/context.ts";
import { EarlierSeed } from "../../figures/debug/earlier-seed.tsx";
import { FailureView, ShowEvidence } from "../../figures/debug/evidence.tsx";
import { countOfFailures } from "@lightcone/session/judgment";
import { useMessages, useTextLanguage } from "../../ui/page/language.tsx";

type ChecklistProps = {
  readonly judgment: Judgment;
  /** Stays the same object until the checks run again. */
  readonly result: unknown;
  /** The cell with the reader's code. */
  readonly cell: string;
  /** The words before the sentence of the first failure. */
  readonly verdict: ReactNode;
  /** Help with the first failure. */
  readonly advice?: ReactNode;
  /** Whether that help has feedback or hints in view. */
  readonly hasAdvice?: boolean;
  /** The exercise's scene follows, so the list is folded even if no check has failed. */
  readonly isBrief?: boolean;
  /** Whether the list itself is the result, unless a failure has a run. */
  readonly prefersList?: boolean;
};

/** The result of `judge` or `testService` as the output of a cell. */
export function ShownJudgment({ result }: { readonly result: Judgment }) {
  const judgment = useMemo(() => explainedJudgment(result), [result]);
  const t = useMessages(verdictMessages);
  const common = useMessages(cellMessages);
  const cell = useContext(ShownByContext)?.cell ?? "";
  return (
    <div className="lc-verdict-box">
      <p
        className={`lc-verdict-line ${judgment.passes ? "lc-passed" : "lc-missed"}`}
        data-in-scene={opensWithScene(judgment)}
      >
        {common.node(...countOfFailures(judgment))}
      </p>
      <Checklist judgment={judgment} result={result} cell={cell} verdict={t.node("checkFails")} prefersList />
    </div>
  );
}

/** Whether the result begins with a scene, whose sentence then is the verdict. */
export function opensWithScene(judgment: Judgment): boolean {
  const first = firstFailureOf(judgment);
  return first !== undefined && failingRunOf(first) !== null;
}

/** The first failure in a frame, with the list of checks one click away. */
export function Checklist({
  judgment,
  result,
  cell,
  verdict,
  advice,
  hasAdvice = false,
  isBrief = false,
  prefersList = false,
}: ChecklistProps) {
  const t = useMessages(verdictMessages);
  const { findings } = judgment;
  const [chosen, choose] = useState<string | null>(null);
  const [isListOpen, setListOpen] = useState(false);
  const listId = useId();
  const root = useRef<HTMLDivElement>(null);
  const drawable = findings.filter((one) => !one.passes && one.shows !== null);
  const drawn = drawable.find(({ id }) => id === chosen) ?? drawable[0];
  const first = firstFailureOf(judgment);
  const isList = first === undefined || (prefersList && !opensWithScene(judgment));
  // If only a later failure has a picture, the first one still comes first, in a frame above it.
  const framed = [!isList && !drawable.includes(first) && first, drawn].filter((one) => !!one);
  const isFolded = !isList || isBrief;
  const show = (id: string) => {
    choose(id);
    [...root.current!.querySelectorAll(".lc-evidence")].at(-1)?.scrollIntoView({ block: "nearest" });
  };

  const lineOf = (finding: Finding, place: number) => {
    const isFramed = framed.includes(finding);
    const line = withoutRepeatedError(finding, findings);
    return (
      <FindingLine key={place} {...line}>
        {line.thrown !== undefined && !isFramed && (
          <Exception {...line.thrown} cell={cell} hasSeed={finding.seed !== undefined} />
        )}
        {finding.prints !== undefined && failingRunOf(finding) === null && !isFramed && (
          <details className="lc-more-help" open={finding === first}>
            <summary>{t.node("prints")}</summary>
            <RunPrints title="Printed during this check" {...finding.prints} />
          </details>
        )}
        {finding === drawn && finding.shows?.story && (
          <details className="lc-more-help">
            <summary>{t.node("runAsText")}</summary>
            <pre className="lc-printed" tabIndex={0}>
              {finding.shows.story}
            </pre>
          </details>
        )}
        {drawable.length > 1 && drawable.includes(finding) && (
          <ShowEvidence finding={finding} isShown={finding === drawn} onShow={show} />
        )}
      </FindingLine>
    );
  };
  const listOf = (listed: readonly Finding[]) =>
    listed.length > 0 && (
      <ul className="lc-findings" translate="no">
        {listed.map(lineOf)}
      </ul>
    );
  const listButton = (
    <button
      type="button"
      className="lc-button lc-checks-button"
      aria-expanded={isListOpen}
      aria-controls={listId}
      onClick={() => setListOpen(!isListOpen)}
    >
      {isList ? t.node("allChecks") : <Score findings={findings} />}
    </button>
  );
  const frameOf = (finding: Finding, place: number) => (
    <FailureView
      key={finding.id}
      finding={finding}
      verdict={place === 0 && !isList ? verdict : null}
      hasAdvice={hasAdvice && (finding === first || chosen === null)}
      advice={
        <>
          {finding.thrown !== undefined && (
            <Exception
              {...finding.thrown}
              cell={cell}
              hasSeed={finding.seed !== undefined}
              isBrief={failingRunOf(finding) !== null}
              isTold={isException(finding)}
            />
          )}
          {finding === first && !isList && advice}
        </>
      }
      tools={!isList && place === framed.length - 1 && listButton}
      lineLinks={<CallingLines finding={finding} cell={cell} />}
    />
  );

  // As the output of a cell, the list keeps the order of the code above it.
  const ordered = isList && prefersList ? findings : failuresFirst(findings);
  const above = !isList ? [] : isBrief ? ordered.slice(0, 1).filter(({ passes }) => !passes) : ordered;
  return (
    <div ref={root}>
      {isList && advice}
      {listOf(above)}
      {framed.map(frameOf)}
      {isList && findings.length > above.length && listButton}
      <EarlierSeed findings={findings} result={result} />
      <div id={listId} hidden={isFolded && !isListOpen} ref={isFolded && isListOpen ? bringIntoView : null}>
        {listOf(ordered.filter((one) => !above.includes(one)))}
      </div>
    </div>
  );
}

/** A run may also throw after it has failed in another way, and its headline then tells that. */
const isException = ({ reason }: Finding): boolean => reason === "throws" || reason === "mistake";

/** A check that did not run or is untested might pass, so the checks are counted only if all of them are decided. */
export function Score({ findings }: Pick<Judgment, "findings">) {
  const t = useMessages(verdictMessages);
  if (findings.some(({ skipped, untested }) => skipped || untested)) return t.node("allChecks");
  const count = findings.filter(({ passes }) => passes).length;
  return t.node("passing", { count, total: findings.length });
}

const bringIntoView = (list: HTMLElement | null): void =>
  void list?.querySelector("li")?.scrollIntoView({ block: "nearest" });

function FindingLine({ children, ...finding }: PropsWithChildren<TranslatedFinding>) {
  const { check, passes, skipped, untested, mark } = finding;
  const t = useMessages(verdictMessages);
  const language = useTextLanguage();
  const isDecided = !skipped && !untested;
  const details = detailsOf(finding);
  return (
    <li data-passes={skipped ? undefined : untested ? "untested" : passes}>
      <span className="lc-finding-mark" aria-hidden="true">
        {markOf(finding)}
      </span>
      {isDecided && <span className="lc-unseen">{passes ? t.node("passes") : t.node("fails")}</span>}
      <div>
        <span {...language}>{check}</span>
        {!isDecided && <> {t.node(skipped ? "notRun" : "untested")}</>}
        {details !== "" && (
          <small {...mark}>
            <WithLinks text={details} />
          </small>
        )}
        {children}
      </div>
    </li>
  );
}
