import { reportFigure } from "@lightcone/diagrams/figures";
import {
  type Choice,
  entryOf,
  jsonOf,
  type Report,
  reportGist,
  reportTitle,
  reportTotals,
  standaloneReportPage,
  wordsOf,
} from "@lightcone/diagrams/reports";
import { useMemo, useState } from "react";
import { Frame } from "../../figures/frame.tsx";
import { nodeOf } from "../../figures/nodes.tsx";
import { Verdict } from "../../figures/shown/verdict.tsx";
import { offerFile } from "../../ui/offer-file.ts";
import { choicesOf, forPage, labelOf } from "./page-words.ts";
import type { Entry } from "./use-checks.ts";

export type ResultsProps = {
  readonly entries: readonly Entry[];
  /** The progress of the running check; null if none is running. */
  readonly status: string | null;
  readonly onStop: () => void;
  readonly onChoose: (place: number, choice: Choice) => void;
};

/** The progress, the reports so far, and the buttons that save them. */
export function Results({ entries, status, onStop, onChoose }: ResultsProps) {
  const reports = useMemo(() => entries.flatMap(({ report }) => report ?? []), [entries]);
  const outcome = useMemo(
    () => (reports.length > 1 ? reportTotals(reports) : reports[0] && reportGist(forPage(reports[0]))),
    [reports],
  );
  const isRunning = status !== null;
  const name = entries.length === 1 ? `${entries[0]!.name.replace(/\.\w+(\.gz)?$/, "")}-check` : "check";
  const page = () => offerFile(`${name}.html`, standaloneReportPage(reports), "text/html");
  const json = () => offerFile(`${name}.json`, jsonOf({ entries: reports.map(entryOf) }), "application/json");
  return (
    <>
      {/* A screen reader hears only the beginning and the end, because the progress changes several times a second. */}
      <p role="status" className={isRunning || entries.length === 1 ? "unseen" : undefined}>
        {isRunning ? "The check is running." : outcome}
      </p>
      {isRunning && (
        <p className="lc-checker-buttons">
          <button type="button" className="lc-button" onClick={onStop}>
            Stop
          </button>
          <span>{status}</span>
        </p>
      )}
      {entries.map(({ report }, place) => {
        // An unfinished check is worth showing only if it has already found a violation.
        if (
          report === null ||
          (isRunning && report.kind === "checked" && report.isPartial && !isViolated(report))
        )
          return null;
        const choose = (choice: Choice) => onChoose(place, choice);
        return entries.length === 1 ? (
          <Result key={place} report={report} isRunning={isRunning} onChoose={choose} />
        ) : (
          <FoldedResult key={place} report={report} isRunning={isRunning} onChoose={choose} />
        );
      })}
      {!isRunning && reports.length > 0 && (
        <p className="lc-checker-buttons">
          <button type="button" className="lc-button" onClick={page}>
            Download the page (HTML)
          </button>
          <button type="button" className="lc-button" onClick={json}>
            Download the result (JSON)
          </button>
        </p>
      )}
    </>
  );
}

const isViolated = (report: Report) => wordsOf(report).mark === "✗";

type ResultProps = {
  readonly report: Report;
  readonly isRunning: boolean;
  readonly onChoose: (choice: Choice) => void;
};

function Result({ report, isRunning, onChoose }: ResultProps) {
  // The words of a partial report say that the check was stopped, which is not true yet.
  const isGoingOn = isRunning && report.kind === "checked" && report.isPartial;
  const { finding, picture, details } = useMemo(
    () =>
      reportFigure(forPage(isGoingOn ? { ...report, isPartial: false } : report), { listsChoices: false }),
    [report, isGoingOn],
  );
  const choices = choicesOf(report);
  return (
    <div className="lc-checker-result">
      <Frame verdict={<Verdict {...finding} />} details={{ label: "Details", content: nodeOf(details) }}>
        {nodeOf(picture)}
      </Frame>
      {choices.length > 0 && (
        <div className="lc-checker-choices" role="group" aria-label="Check again with">
          {choices.map((choice) => (
            <button
              key={JSON.stringify(choice)}
              type="button"
              className="lc-button"
              onClick={() => onChoose(choice)}
            >
              {labelOf(choice)}
            </button>
          ))}
        </div>
      )}
    </div>
  );
}

/** One of several reports. The page draws it only when the reader opens it. */
function FoldedResult(props: ResultProps) {
  const [isOpen, setOpen] = useState(false);
  const title = useMemo(() => reportTitle(forPage(props.report)), [props.report]);
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen && <Result {...props} />}
    </details>
  );
}
