/** All views except executions. Loaded when the reader first uses the page or a run shows something. */
import {
  readChart,
  readExploration,
  readShownHistory,
  readShownTransactions,
  readSweep,
  shownFigure,
  summaryOf,
} from "@lightcone/diagrams";
import { readShownReport, reportView } from "@lightcone/diagrams/reports";
import { useMemo, type ReactNode } from "react";
import { readEditors } from "../../ui/inputs/typing.ts";
import { words } from "../../ui/words.ts";
import { ErrorBoundary } from "../error-boundary.tsx";
import { nodeOf } from "../nodes.tsx";
import { ChartView } from "./chart-view.tsx";
import { EditorsView } from "./editors-view.tsx";
import { ExplorationView, SearchDetails } from "./exploration-view.tsx";
import { HistoryView } from "./history-view.tsx";
import { SweepView } from "./sweep-view.tsx";
import { isTable, TableView } from "./table-view.tsx";
import { TransactionsView } from "./transactions-view.tsx";

export type ViewKind =
  | "exploration"
  | "history"
  | "transactions"
  | "report"
  | "sweep"
  | "table"
  | "chart"
  | "figure"
  | "editors";

export type ViewProps = {
  /** "search" is the part of an exploration that follows its scene. */
  readonly kind: ViewKind | "search";
  /** The shown data. It comes from the sandbox or a file, so it is checked before it is drawn. */
  readonly data: unknown;
  /** Whether controls work: false in the served page. */
  readonly isLive: boolean;
};

export function View(props: ViewProps) {
  return (
    <ErrorBoundary key={props.kind} data={props.data}>
      <ReadView {...props} />
    </ErrorBoundary>
  );
}

/** The results of the finished parts of a sweep; nothing for other work. */
export function PartsOfSweep({ texts }: { readonly texts: readonly string[] }) {
  const summary = useMemo(() => summaryOf(texts), [texts]);
  return summary === null ? null : <SweepView sweep={{ summary, published: [] }} isLive />;
}

function ReadView({ kind, data, isLive }: ViewProps) {
  const view = useMemo(() => viewOf(kind, data, isLive), [kind, data, isLive]);
  return view ?? <p>{words.cannotDraw}</p>;
}

function viewOf(kind: ViewProps["kind"], data: unknown, isLive: boolean): ReactNode {
  if (kind === "exploration") {
    const exploration = readExploration(data);
    return exploration && <ExplorationView exploration={exploration} isLive={isLive} />;
  }
  if (kind === "search") {
    const exploration = readExploration(data);
    return (
      exploration && (
        <div className="lc-verdict lc-verdict-illegal">
          <SearchDetails exploration={exploration} isLive={isLive} />
        </div>
      )
    );
  }
  if (kind === "history") {
    const shown = readShownHistory(data);
    return shown && <HistoryView {...shown} isLive={isLive} />;
  }
  if (kind === "transactions") {
    const shown = readShownTransactions(data);
    return shown && <TransactionsView {...shown} isLive={isLive} />;
  }
  if (kind === "report") {
    const report = readShownReport(data);
    return report && nodeOf(reportView(report));
  }
  if (kind === "figure") {
    const figure = shownFigure(data);
    return figure && nodeOf(figure);
  }
  if (kind === "editors") {
    const shown = readEditors(data);
    return shown && <EditorsView shown={shown} isLive={isLive} />;
  }
  if (kind === "table") return isTable(data) ? <TableView {...data} /> : null;
  if (kind === "chart") {
    const chart = readChart(data);
    if ("mistake" in chart)
      return <p className="lc-verdict lc-verdict-unknown lc-chart-mistake">{chart.mistake}</p>;
    return <ChartView chart={chart} data={data} isLive={isLive} />;
  }
  const sweep = readSweep(data);
  return sweep && <SweepView sweep={sweep} isLive={isLive} />;
}
