import { counted, groupDigits, plural } from "@lightcone/base";
import { exerciseOfTest } from "@lightcone/notebook/exercises";
import { inputNameOf } from "@lightcone/notebook/inputs";
import type { CellError, CellResult } from "./result.ts";
import { isLocked } from "./accepted.ts";
import type { LessonState } from "./lesson-state.ts";
import type { LongWork } from "./progress.ts";
import { runSetAside, shownOutput } from "./shown-output.ts";

/** The status of a cell: `kind` for the style, `text` for the reader. The view replaces `cell “id”` with a name. */
export type CellStatus = {
  readonly kind: "idle" | "edited" | "running" | "done" | "failed";
  readonly text: string;
};

export function statusOf(state: LessonState, id: string, recorded: CellResult | null): CellStatus {
  const cell = state.cells[id]!;
  const { run } = cell;
  if (run.phase === "running")
    return { kind: "running", text: run.work === null ? runningText(run) : workText(run.work) };
  const { from, isCurrent, isOwnChanged, changed } = shownOutput(state, id);
  if (isOwnChanged) return { kind: "edited", text: "edited" };
  if (!isCurrent)
    return {
      kind: "edited",
      text: `stale: ${changed.map((each) => changeName(state, each)).join(" and ")} changed`,
    };
  if (runSetAside(state, id) !== null) return { kind: "idle", text: "the lesson’s version" };
  if (from === "run" && run.phase === "ended" && !run.isRecorded) return statusOfEnded(run.result);
  return { kind: "idle", text: recorded === null ? "not run yet" : "recorded" };
}

const changeName = ({ inputs }: LessonState, id: string) =>
  inputNameOf(id) === null ? `cell “${id}”` : `“${inputs[id]?.label ?? inputNameOf(id)}”`;

/**
 * Says that the output under a cell belongs to other code than the one on the screen; null if it does not. A cell runs
 * again by itself after a changed input, so the page only marks such an output as out of date.
 */
export function oldOutputText(state: LessonState, id: string): string | null {
  const { from, isCurrent, isOwnChanged, changed } = shownOutput(state, id);
  if (isCurrent || state.cells[id]!.run.phase === "running") return null;
  if (isLocked(state, id))
    return "This output ignores your changes until you pass the exercise that it uses.";
  if (!isOwnChanged && changed.every((each) => inputNameOf(each) !== null)) return null;
  return from === "run"
    ? "This output belongs to an earlier version of the code. Run the cell to update it."
    : "This output belongs to the lesson’s code. Run the cell to see the output of yours.";
}

const workText = (work: LongWork) =>
  `running ${groupDigits(work.done)} of ${groupDigits(work.count)} ${partsOf(work)}…`;

/** The progress of a run in words. */
export const runningText = ({
  events,
  status,
  waitsFor,
}: {
  readonly events: number;
  readonly status: string | null;
  readonly waitsFor?: string;
}) => {
  if (waitsFor !== undefined) return `waiting for cell “${exerciseOfTest(waitsFor) ?? waitsFor}”…`;
  if (status !== null) return `running: ${status}…`;
  return events === 0 ? "running…" : `running ${counted(events, "event")}…`;
};

/** The earlier cell whose error kept this one from running; null if it ran. */
export function blockingCell({ failedCell, kind, cell, detail }: CellError, id: string): string | null {
  // An undefined name is found only when its line runs. Other mistakes in names and syntax are found before any cell runs.
  const isBeforeRun = kind === "syntax" || (kind === "name" && detail?.code !== "undefined-name");
  return failedCell ?? (isBeforeRun && cell !== id ? cell : null);
}

function statusOfEnded({ cell, error }: CellResult): CellStatus {
  if (error === null) return { kind: "done", text: "up to date" };
  if (error.kind === "stopped") return { kind: "edited", text: "stopped" };
  const blocking = blockingCell(error, cell);
  if (blocking !== null) return { kind: "failed", text: `not run, because cell “${blocking}” failed` };
  const where = error.line === null ? "" : ` at line ${error.line}`;
  const other = error.cell === cell ? "" : ` ${error.line === null ? "in" : "of"} cell “${error.cell}”`;
  return { kind: "failed", text: `failed${where}${other}` };
}

/** What a screen reader announces when a run starts or ends. Empty otherwise: progress would be too much. */
export function announcement({ cells }: LessonState, id: string): string {
  const { run } = cells[id]!;
  if (run.phase === "none") return "";
  if (run.phase === "running") return "Running.";
  const { error, outputs } = run.result;
  const count = `${outputs.length} ${plural(outputs.length, "output")}`;
  if (error === null) return `Up to date: ${count}.`;
  const { text } = statusOfEnded(run.result);
  return `${text[0]!.toUpperCase()}${text.slice(1)}: ${error.message} ${error.hint ?? ""}`.trim();
}

/** The name for the parts of long work: those of a sweep are seeds. */
export const partsOf = ({ texts: [first = ""] }: LongWork): string =>
  first.startsWith('{"format":"lightcone-sweep"') ? "seeds" : "parts";
