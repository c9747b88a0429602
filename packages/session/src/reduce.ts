/** How the state of a lesson changes when the reader acts or a cell runs. Pure: `reduce(state, action) -> state`. */
import type { LessonCell, LessonInput } from "@lightcone/mdx";
import type { CellResult, CaughtName } from "./result.ts";
import { edit } from "./saved-work/cell-steps.ts";
import { untouched, type CellWork } from "./saved-work/cell-work.ts";
import type { Need } from "./chain.ts";
import { inputsById } from "./inputs.ts";
import {
  drawnRun,
  settledRun,
  type CellState,
  type LessonState,
  type Run,
  type SceneRuns,
} from "./lesson-state.ts";
import { withCaughtNames } from "./caught-names.ts";
import type { Progress } from "./progress.ts";
import type { Ending } from "./runner.ts";
import { shownOutput } from "./shown-output.ts";

export type Action =
  | { readonly type: "edited"; readonly cell: string; readonly source: string }
  | { readonly type: "worked"; readonly cell: string; readonly work: CellWork }
  | ({ readonly type: "recalled" } & Partial<
      Pick<LessonState, "answers" | "done" | "lapsed" | "editsWithoutCell">
    >)
  | { readonly type: "rechecking"; readonly ids: readonly string[] }
  | { readonly type: "opened" | "closed"; readonly cell: string }
  | {
      readonly type: "started";
      readonly cell: string;
      readonly waitsFor?: string;
      readonly isAutomatic?: true;
    }
  /** A run has given way to another job, and leaves no trace. */
  | { readonly type: "withdrawn"; readonly cell: string }
  | ({ readonly type: "progressed"; readonly cell: string } & Progress)
  | ({ readonly type: "ended"; readonly cell: string; readonly isRecorded?: true } & Ending)
  /** A question about the result of a cell or a check has run into these names. */
  | {
      readonly type: "caught names";
      readonly id: string;
      readonly result: CellResult;
      readonly names: readonly CaughtName[];
    }
  /** The test in `cell` is about to judge an author's solution, or other code. Neither inherits the other's result. */
  | { readonly type: "submitted"; readonly cell: string; readonly isOfSolution: boolean }
  /** The scene of an exercise has followed the test in `cell`. */
  | { readonly type: "illustrated"; readonly cell: string; readonly sceneRuns: SceneRuns }
  /** The reader chooses between the lesson's version of an output and their own. */
  | { readonly type: "switched"; readonly cell: string; readonly showsLesson: boolean }
  | { readonly type: "related"; readonly needs: Readonly<Record<string, Need>> }
  | { readonly type: "linked"; readonly ancestors: Readonly<Record<string, readonly string[]>> }
  /** The reader's own notebook has changed: these are all its cells and inputs. */
  | {
      readonly type: "restructured";
      readonly cells: readonly LessonCell[];
      readonly inputs: readonly LessonInput[];
      /** A cell, if nothing but its source has changed. */
      readonly typedIn?: string | undefined;
    }
  | { readonly type: "storage"; readonly trouble: LessonState["storageTrouble"] };

export function reduce(state: LessonState, action: Action): LessonState {
  if (action.type === "related") return { ...state, needs: action.needs };
  if (action.type === "restructured") {
    const cells = action.cells.map(({ id, source }) => [id, withSource(state, id, source)] as const);
    return { ...state, cells: Object.fromEntries(cells), inputs: inputsById(action.inputs) };
  }
  if (action.type === "caught names") return withCaughtNames(state, action.id, action.result, action.names);
  if (action.type === "linked") return { ...state, ancestors: action.ancestors };
  if (action.type === "storage")
    return state.storageTrouble === action.trouble ? state : { ...state, storageTrouble: action.trouble };
  if (action.type === "recalled") {
    const { type: _, ...recalled } = action;
    return { ...state, ...recalled };
  }
  if (action.type === "rechecking") return { ...state, rechecking: action.ids };
  const before = state.cells[action.cell];
  if (before === undefined) return reduceCheck(state, action);
  const isRecordingShown =
    action.type === "started" &&
    before.run.phase === "ended" &&
    shownOutput(state, action.cell).from === "recording";
  const after = reduceCell(before, action, isRecordingShown);
  return after === before ? state : { ...state, cells: { ...state.cells, [action.cell]: after } };
}

/** A cell of the reader's own notebook. It has no original code, and it keeps its run and its editor. */
function withSource({ cells }: LessonState, id: string, source: string): CellState {
  if (!Object.hasOwn(cells, id)) return { ...untouched(""), source, editing: false, run: { phase: "none" } };
  return cells[id]!.source === source ? cells[id]! : { ...cells[id]!, source };
}

type CellAction = Extract<Action, { cell: string }>;

function reduceCell(cell: CellState, action: CellAction, isRecordingShown: boolean): CellState {
  switch (action.type) {
    case "edited":
      return { ...cell, ...edit(cell, action.source) };
    case "worked":
      return { ...cell, ...action.work };
    case "opened":
      return { ...cell, editing: true };
    case "switched": {
      const drawn = drawnRun(cell.run);
      const aside = action.showsLesson && drawn.phase === "ended" ? drawn : undefined;
      return aside === cell.aside ? cell : { ...cell, aside };
    }
    case "submitted":
      if (action.isOfSolution === (cell.isOfSolution ?? false)) return cell;
      return { ...cell, isOfSolution: action.isOfSolution, run: { phase: "none" } };
    case "illustrated":
      return { ...cell, sceneRuns: action.sceneRuns };
    case "closed":
      return { ...cell, editing: false };
    case "started":
      return {
        ...cell,
        run: reduceRun(isRecordingShown ? { phase: "none" } : cell.run, action),
        ...(cell.sceneRuns && { sceneRuns: undefined }),
        turn: cell.turn === "odd" ? "even" : "odd",
      };
    case "progressed":
    case "withdrawn":
    case "ended": {
      const run = reduceRun(cell.run, action);
      if (action.type === "ended" && action.isSetAside && run.phase === "ended")
        return { ...cell, run: settledRun(cell.run), aside: run };
      return run === cell.run ? cell : { ...cell, run };
    }
  }
}

function reduceCheck(state: LessonState, action: CellAction): LessonState {
  const before = state.checks[action.cell];
  if (before === undefined || !isOfRun(action)) return state;
  const after = reduceRun(before, action);
  return after === before ? state : { ...state, checks: { ...state.checks, [action.cell]: after } };
}

type RunAction = Extract<Action, { type: "started" | "progressed" | "withdrawn" | "ended" }>;

export const isOfRun = (action: Action): action is RunAction =>
  ["started", "progressed", "withdrawn", "ended"].includes(action.type);

function reduceRun(run: Run, action: RunAction): Run {
  switch (action.type) {
    case "started":
      return {
        phase: "running",
        events: 0,
        status: null,
        outputs: [],
        work: null,
        ...(action.waitsFor !== undefined && { waitsFor: action.waitsFor }),
        ...(action.isAutomatic && { isAutomatic: true }),
        previous: settledRun(run),
      };
    case "withdrawn":
      return settledRun(run);
    case "progressed": {
      if (run.phase !== "running") return run;
      const { events, status, work } = action;
      return { ...run, events, status, outputs: [...run.outputs, ...action.outputs], work };
    }
    case "ended":
      return {
        phase: "ended",
        result: action.result,
        chain: action.chain,
        ...(action.edits?.length && { edits: action.edits }),
        isBarred: action.isBarred === true,
        ...(action.pattern && { pattern: action.pattern }),
        ...(action.isRecorded && { isRecorded: true }),
        ...(isCutShort(action.result) && { kept: drawnRun(run) }),
      };
  }
}

/** An interruption or a typo must not cost the reader a picture. */
const isCutShort = ({ outputs, error }: CellResult) =>
  outputs.length === 0 && error !== null && ["stopped", "crashed", "syntax", "name"].includes(error.kind);
