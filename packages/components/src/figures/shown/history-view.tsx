import {
  describeCall,
  historyDiagram,
  historySvg,
  historyTable,
  standaloneHistorySvg,
  type ShownHistory,
} from "@lightcone/diagrams";
import { type MouseEvent, useContext, useState } from "react";
import { AskRunContext } from "../context.ts";
import { RequestedRun, type RunRequest } from "../debug/requested-run.tsx";
import { nodeOf } from "../nodes.tsx";
import { PagedTable } from "../paged-table.tsx";
import { SaveData } from "./save-data.tsx";

export type HistoryViewProps = ShownHistory & { readonly isLive: boolean };

/**
 * A history of clients' operations and its verdict: the moments at which the operations took effect, or why there are
 * none.
 */
export function HistoryView({ history, verdict, hasRun, isLive }: HistoryViewProps) {
  const draw = (width: number, isNarrow: boolean) =>
    historyDiagram(history, verdict, { width, isNarrow, explains: false });
  const spacious = draw(720, false);
  // A much wider drawing would shrink until nobody can read it.
  const drawing = spacious.width > 860 ? draw(720, true) : spacious;
  const { columns, rows } = historyTable(history, verdict, describeCall);
  const title = { ok: "Holds.", illegal: "Violation.", unknown: "Not decided." };
  const canOpen = useContext(AskRunContext) !== null && hasRun === true;
  const [request, setRequest] = useState<(RunRequest & { readonly index: string }) | null>(null);
  const blocking = drawing.bars.find(({ fate }) => fate === "blocking")?.operation.index.toString();
  const follow = (index: string | undefined) => {
    const operation = drawing.bars.find((bar) => String(bar.operation.index) === index)?.operation;
    if (!canOpen || operation === undefined) return;
    const { client, id } = operation;
    setRequest({ index: index!, title: `Operation ${id} in the run`, at: { client, request: id } });
  };
  const onClick = ({ target }: MouseEvent) =>
    follow((target as Element).closest<SVGElement>("[data-operation]")?.dataset["operation"]);
  return (
    <div className={`lc-verdict lc-verdict-${verdict?.kind ?? "none"}`}>
      <p className="lc-headline">
        {verdict !== null && <b>{title[verdict.kind]}</b>} {drawing.summary}
      </p>
      <div
        className="lc-history-view"
        tabIndex={0}
        role="group"
        aria-label="Diagram of the history"
        data-opens={canOpen}
        onClick={onClick}
      >
        <div className="lc-history-wide">{nodeOf(historySvg(drawing))}</div>
        <div className="lc-history-narrow">{nodeOf(historySvg(draw(320, true)))}</div>
      </div>
      {canOpen && (
        <div className="lc-debug-row">
          {verdict?.kind === "illegal" && (
            <button type="button" className="lc-button" disabled={!isLive} onClick={() => follow(blocking)}>
              Open the run at the violation
            </button>
          )}
          <select
            aria-label="Follow an operation through the run"
            disabled={!isLive}
            value={request?.index ?? ""}
            onChange={({ target }) => (target.value === "" ? setRequest(null) : follow(target.value))}
          >
            <option value="">Follow an operation…</option>
            {drawing.bars.map(({ operation: { index, id, operation } }) => (
              <option key={index} value={index}>
                {id}: {describeCall(operation, undefined)}
              </option>
            ))}
          </select>
        </div>
      )}
      {canOpen && request !== null && (
        <RequestedRun
          request={request}
          result={history}
          says={verdict?.kind === "illegal" && request.index === blocking ? verdict.evidence.why : undefined}
          onClose={() => setRequest(null)}
        />
      )}
      {isLive && (
        <SaveData
          name="history"
          data={{ history, verdict }}
          pictures={[{ label: "Picture (SVG)", svg: () => standaloneHistorySvg(history, verdict) }]}
        />
      )}
      <details className="lc-as-table">
        <summary>Show as table</summary>
        <PagedTable
          label="Operations"
          columns={columns}
          count={rows.length}
          rowsFrom={(from, count) =>
            rows.slice(from, from + count).map(({ operation, cells }) => ({ key: operation, cells }))
          }
          isLive={isLive}
        />
      </details>
    </div>
  );
}
