import { verdictMessages } from "@lightcone/base";
import type { Finding } from "@lightcone/contract";
import { failureWords, historyOf, placeOfFailure, stepTable } from "@lightcone/diagrams/failure";
import { failingRunOf, type TranslatedFinding } from "@lightcone/diagrams/findings";
import { type ReactNode, useContext, useMemo, useState } from "react";
import { WithLinks } from "../../ui/page/with-links.tsx";
import { Scene } from "../player/scene.tsx";
import { AskRunContext } from "../context.ts";
import { CellPartsContext } from "../frame.tsx";
import { nodeOf } from "../nodes.tsx";
import { RunPrints } from "../prints/console.tsx";
import { linesOf, PrintedLinesContext } from "../prints/event-links.tsx";
import { ShownView } from "../shown/shown-view.tsx";
import { InnerRun } from "./inner-run.tsx";
import { SimulateCounterexample } from "./simulate-counterexample.tsx";
import { useMessages } from "../../ui/page/language.tsx";

type FailureViewProps = {
  readonly finding: TranslatedFinding;
  /** The words before the sentence, such as "Not yet." */
  readonly verdict: ReactNode;
  readonly advice: ReactNode;
  /** Whether the exercise gives advice, which replaces that of the check. */
  readonly hasAdvice: boolean;
  readonly tools: ReactNode;
  /** The lines of the answer that have a part in the failure. */
  readonly lineLinks: ReactNode;
};

/** Any failed check in one frame: its sentence, the advice, its picture if it has one, and a bar. The story and the prints follow. */
export function FailureView({ finding, verdict, advice, hasAdvice, tools, lineLinks }: FailureViewProps) {
  const t = useMessages(verdictMessages);
  const { id, check, shows, prints } = finding;
  const ask = useContext(AskRunContext);
  const hasRun = shows?.hasRun ?? false;
  const execution = failingRunOf(finding);
  const lines = execution === null ? (prints?.lines ?? []) : linesOf(prints, execution.fingerprint);
  const history = execution && historyOf(finding);
  const words = useMemo(() => failureWords(finding, hasAdvice, t), [finding, hasAdvice, t]);
  const headline = words.headline.text;
  const sentence = (
    <>
      {verdict !== null && <b className="lc-missed">{verdict} </b>}
      <span {...words.headline.mark}>
        <WithLinks text={headline} />
      </span>
    </>
  );
  const help = (
    <div className="lc-failure-advice">
      {words.check && (
        <p className="lc-expected" {...words.check.mark}>
          {words.check.text}
        </p>
      )}
      {advice}
      {words.advice && (
        <p className="lc-usual-cause" {...words.advice.mark}>
          <WithLinks text={words.advice.text} />
        </p>
      )}
    </div>
  );
  const isOfRun = execution !== null && lines[0]?.event !== undefined;
  return (
    <EvidenceGroup check={check}>
      <AskRunContext value={hasRun ? ask : null}>
        <InnerRun of={{ finding: id }}>
          {execution === null ? (
            <FrameWithoutRun finding={finding} tools={tools}>
              <p>{sentence}</p>
              <div>{help}</div>
            </FrameWithoutRun>
          ) : (
            <PrintedLinesContext value={lines}>
              <Scene
                execution={execution}
                failure={{ ...placeOfFailure(finding), says: sentence, headline, advice: help }}
                shrinking="done"
                tools={tools}
              />
            </PrintedLinesContext>
          )}
        </InnerRun>
      </AskRunContext>
      {words.clues !== "" && <Clues text={words.clues} isOpen={words.showsClues} mark={finding.mark} />}
      {lineLinks}
      {prints && lines.length > 0 && (
        <RunPrints
          title={isOfRun ? "Printed in the failing run" : "Printed during this check"}
          lines={lines}
          omitted={prints.omitted}
        />
      )}
      {history !== null && (
        <Folded summary={t.node("showHistory")}>
          <ShownView type="history" data={history} />
        </Folded>
      )}
      {execution !== null && !hasRun && (
        <InnerRun of={{ finding: id }}>
          <SimulateCounterexample execution={execution} isLive />
        </InnerRun>
      )}
    </EvidenceGroup>
  );
}

type FrameProps = Pick<FailureViewProps, "finding" | "tools"> & { readonly children: ReactNode };

/** It looks like the frame of a failure's scene. A history has a bar of its own, which takes the tools. */
function FrameWithoutRun({ finding, tools, children }: FrameProps) {
  const t = useMessages(verdictMessages);
  const { shows } = finding;
  const history = useMemo(
    () => (shows?.type === "history" ? { ...shows.data, hasRun: shows.hasRun ?? false } : null),
    [shows],
  );
  const table = useMemo(() => stepTable(finding, t), [finding, t]);
  const parts = useMemo(() => ({ code: tools }), [tools]);
  return (
    <div className="lc-frame" data-failure>
      <div className="lc-scene-verdict">{children}</div>
      {table && <div className="lc-frame-picture">{nodeOf(table)}</div>}
      {history && (
        <CellPartsContext value={parts}>
          <ShownView type="history" data={history} />
        </CellPartsContext>
      )}
      {!history && tools && (
        <div className="lc-frame-bar">
          <div className="lc-frame-tools">{tools}</div>
        </div>
      )}
    </div>
  );
}

/** Its name is translated, while the reports inside it are English. */
function EvidenceGroup({ check, children }: { readonly check: string; readonly children: ReactNode }) {
  const t = useMessages(verdictMessages);
  return (
    <div role="group" {...t.label("failingCheck", { check })}>
      <div className="lc-evidence" translate="no" {...t.english}>
        {children}
      </div>
    </div>
  );
}

type CluesProps = {
  readonly text: string;
  readonly isOpen: boolean;
  readonly mark: TranslatedFinding["mark"];
};

function Clues({ text, isOpen, mark }: CluesProps) {
  const t = useMessages(verdictMessages);
  const clues = (
    <p className="lc-clues" {...mark}>
      <WithLinks text={text} />
    </p>
  );
  return isOpen ? clues : <Folded summary={t.node("moreClues")}>{clues}</Folded>;
}

/** Draws its content when the reader first opens it. */
function Folded({ summary, children }: { readonly summary: ReactNode; readonly children: ReactNode }) {
  const [wasOpened, setOpened] = useState(false);
  return (
    <details className="lc-more-help" onToggle={() => setOpened(true)}>
      <summary>{summary}</summary>
      {wasOpened && children}
    </details>
  );
}

type ShowEvidenceProps = {
  readonly finding: Finding;
  readonly isShown: boolean;
  readonly onShow: (id: string) => void;
};

/** Chooses the picture of one among several failed checks. */
export function ShowEvidence({ finding: { id, check }, isShown, onShow }: ShowEvidenceProps) {
  const t = useMessages(verdictMessages);
  return (
    <div className="lc-debug-row">
      <button type="button" className="lc-button" aria-disabled={isShown} onClick={() => onShow(id)}>
        {t.node(isShown ? "failureShown" : "showFailure")}
        <span className="lc-unseen">: {check}</span>
      </button>
    </div>
  );
}
