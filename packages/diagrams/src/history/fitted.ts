import type { ShownHistory } from "../shown/history.ts";
import type { HistoryDrawing } from "./drawing.ts";
import { historyDiagram } from "./history-diagram.ts";

/**
 * The clearest diagram of a history that keeps to a width. If two operations conflict, it has only those and a few
 * neighbors. Labels are inside their operations if there is room, and above them otherwise.
 */
export function fittedHistory({ history, verdict }: ShownHistory, width: number): HistoryDrawing {
  const options = { width, explains: false };
  const few = historyDiagram(history, verdict, { ...options, most: 8 });
  const drawing = few.conflict || few.note === null ? few : historyDiagram(history, verdict, options);
  if (drawing.width <= width) return drawing;
  return historyDiagram(history, verdict, { ...options, isNarrow: true, ...(few.conflict && { most: 6 }) });
}
