/** All views except executions. Loaded when the reader first uses the page or a run shows something. */
import { cellMessages } from "@lightcone/base";
import { readChart } from "@lightcone/diagrams";
import {
  readExploration,
  readShownHistory,
  readShownTransactions,
  readSweep,
  shownFigure,
  summaryOf,
} from "@lightcone/diagrams/parts";
import { reportFigure } from "@lightcone/diagrams/figures";
import { readShownReport } from "@lightcone/diagrams/reports";
import { useMemo } from "react";
import { readEditors } from "../../ui/inputs/typing.ts";
import { ErrorBoundary } from "../../ui/error-boundary.tsx";
import { Frame } from "../frame.tsx";
import { nodeOf } from "../nodes.tsx";
import { chartParts } from "./chart-view.tsx";
import { EditorsView } from "./editors-view.tsx";
import { explorationParts } from "./exploration-view.tsx";
import { historyParts } from "./history-view.tsx";
import type { Parts } from "./parts.ts";
import { markupParts, transactionsParts } from "./report-view.tsx";
import { sweepParts } from "./sweep-view.tsx";
import { isTable, TableView } from "./table-view.tsx";
import { CannotDraw } from "../cannot-draw.tsx";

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
  readonly kind: ViewKind;
  readonly part: keyof Parts;
  /** The shown data. It comes from the sandbox or a file, so it is checked before it is drawn. */
  readonly data: unknown;
  /** Whether controls work: false in the served page. */
  readonly isLive: boolean;
};

/** One part of a figure. Only the picture says that the data cannot be drawn. */
export function View(props: ViewProps) {
  return (
    <ErrorBoundary
      key={props.kind}
      resetKeys={[props.data]}
      message={<CannotDraw />}
      fallback={props.part === "picture" ? undefined : null}
    >
      <ReadView {...props} />
    </ErrorBoundary>
  );
}

/** The results of the finished parts of a sweep; nothing for other work. */
export function PartsOfSweep({ texts }: { readonly texts: readonly string[] }) {
  const summary = useMemo(() => summaryOf(texts), [texts]);
  if (summary === null) return null;
  const { verdict, picture } = sweepParts({ summary, published: [] }, false);
  return <Frame verdict={verdict}>{picture}</Frame>;
}

/** All parts of a figure share one reading of its data. */
const readings = new WeakMap<object, Pick<ViewProps, "kind" | "isLive"> & { readonly parts: Parts }>();

function ReadView({ kind, data, part, isLive }: ViewProps) {
  const known = readings.get(Object(data));
  if (known?.kind === kind && known.isLive === isLive) return known.parts[part];
  const parts = partsOf(kind, data, isLive) ?? mistake(cellMessages.english.cannotDraw);
  readings.set(Object(data), { kind, isLive, parts });
  return parts[part];
}

const mistake = (text: string): Parts => ({ picture: <p className="lc-inset lc-gap-note">{text}</p> });

function partsOf(kind: ViewKind, data: unknown, isLive: boolean): Parts | null {
  switch (kind) {
    case "exploration": {
      const exploration = readExploration(data);
      return exploration && explorationParts(exploration, isLive);
    }
    case "history": {
      const shown = readShownHistory(data);
      return shown && historyParts(shown, isLive);
    }
    case "transactions": {
      const shown = readShownTransactions(data);
      return shown && transactionsParts(shown, isLive);
    }
    case "report": {
      const report = readShownReport(data);
      return report && markupParts(reportFigure(report));
    }
    case "figure": {
      const figure = shownFigure(data);
      return figure && { picture: <div className="lc-inset">{nodeOf(figure)}</div> };
    }
    case "editors": {
      const shown = readEditors(data);
      return shown && { picture: <EditorsView shown={shown} isLive={isLive} /> };
    }
    case "table":
      return isTable(data) ? { picture: <TableView {...data} isLive={isLive} /> } : null;
    case "chart": {
      const chart = readChart(data);
      return "mistake" in chart ? mistake(chart.mistake) : chartParts(chart, data, isLive);
    }
    case "sweep": {
      const sweep = readSweep(data);
      return sweep && sweepParts(sweep, isLive);
    }
  }
}
