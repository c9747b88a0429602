/** Carries the step of a scene to the code of the cells. */
import type { StepMark } from "../editor/editor.ts";
import { createCellRequests } from "./cell-requests.ts";

/** What a step has run in one cell, if anything. `source` is the text that ran. */
type StepInCell = { readonly cell: string; readonly source: string; readonly mark: StepMark | null };

export const stepMarks = createCellRequests<StepInCell>();

/** The mark for a cell that shows this text. Any other text than the one that ran has none. */
export function useStepMark(cell: string, source: string): StepMark | null {
  const step = stepMarks.useRequestTo(cell);
  return step?.source === source ? step.mark : null;
}
