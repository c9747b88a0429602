/** The state of a lesson, a lab or a notebook in one tab: edits, runs, outputs, answers. `reduce.ts` changes it. */
import type { Pattern } from "@lightcone/cells/exercises";
import type { LessonInput } from "@lightcone/mdx";
import type { CellResult, CellSource, CaughtName, Output } from "./result.ts";
import { untouched, type CellWork } from "./saved-work/cell-work.ts";
import type { StorageTrouble } from "./saved-work.ts";
import type { Done, Json, Version } from "./saved-work/work.ts";
import type { References } from "./accepted.ts";
import type { Need } from "./chain.ts";
import { inputsById } from "./inputs.ts";
import type { LongWork } from "./progress.ts";

export type Run =
  | SettledRun
  | {
      readonly phase: "running";
      readonly events: number;
      /** The progress of work that does not count events; null if the run reports none. */
      readonly status: string | null;
      readonly outputs: readonly Output[];
      /** The partial results of long work, such as a sweep; null if none is running. */
      readonly work: LongWork | null;
      /** The id of the job that has the sandbox, while this run waits for its turn. */
      readonly waitsFor?: string;
      /** Nobody has pressed Run for it. */
      readonly isAutomatic?: true;
      /** Its output stays until this run produces something, and it returns if this run is withdrawn. */
      readonly previous: SettledRun;
    };

export type SettledRun =
  /** Not run in this visit; the recorded result is shown. */
  | { readonly phase: "none" }
  | {
      readonly phase: "ended";
      readonly result: CellResult;
      /** The sources that ran, the cell's own last. */
      readonly chain: readonly CellSource[];
      /** The reader's code that the run has used. */
      readonly edits?: readonly CellSource[];
      /** The sources did not run, because they do not fit together. */
      readonly isBarred: boolean;
      /** How the answer to an exercise has failed. */
      readonly pattern?: Pattern;
      /** The result was recorded in advance for these values of the inputs. */
      readonly isRecorded?: true;
      /** The run whose output stays, because this one was cut short before it showed anything. */
      readonly kept?: SettledRun;
    };

export type EndedRun = Extract<Run, { phase: "ended" }>;

/** The run as it was before the current start, if any. */
export const settledRun = (run: Run): SettledRun => (run.phase === "running" ? run.previous : run);

/** The run whose output is on the screen, unless a newer run has begun to show its own. */
export function drawnRun(run: Run): SettledRun {
  const settled = settledRun(run);
  return settled.phase === "ended" ? (settled.kept ?? settled) : settled;
}

export type CellState = CellWork & {
  readonly editing: boolean;
  readonly run: Run;
  /** A run with the reader's code. As long as that code stays the same, the cell shows the lesson's version instead. */
  readonly aside?: EndedRun | undefined;
  /** For the test of an exercise with a scene: what the scene showed after it. Missing until then. */
  readonly sceneRuns?: SceneRuns | undefined;
  /** For the test of an exercise: its run judges an author's solution. */
  readonly isOfSolution?: boolean;
  /** Alternates with each start, so that the page can acknowledge a short run that changes nothing else. */
  readonly turn?: "odd" | "even";
};

export type LessonState = {
  readonly cells: Readonly<Record<string, CellState>>;
  /** The runs that belong to no cell, by their ids: the checks of a lab's stages. */
  readonly checks: Readonly<Record<string, Run>>;
  /** For a cell or a check, the caught names of a result, if moves or attacks have added some. */
  readonly caughtNames?: Readonly<
    Record<string, { readonly result: CellResult; readonly names: readonly CaughtName[] }>
  >;
  /** By cell id; `answers` has the reader's values under the same ids. */
  readonly inputs: Readonly<Record<string, LessonInput>>;
  readonly references: References;
  /** For each cell, the cells that it depends on in the lesson as written; null until needed. */
  readonly ancestors: Readonly<Record<string, readonly string[]>> | null;
  /** What each cell needs to run, as of the last pause in typing; null before the first edit. */
  readonly needs: Readonly<Record<string, Need>> | null;
  /** The reader's answers, by the id of the question or input. */
  readonly answers: Readonly<Record<string, Json>>;
  /** The exercises that the reader has solved. */
  readonly done: Readonly<Record<string, Done>>;
  /** The marks whose code has failed the changed checks. */
  readonly lapsed: Readonly<Record<string, Done>>;
  /** The ids of the marks whose code the page is about to check again. */
  readonly rechecking: readonly string[];
  /** The saved versions of cells that the lesson no longer has, also under its earlier slugs. */
  readonly editsWithoutCell: readonly Version[];
  /** Why work cannot be saved, in words; null if it can. */
  readonly storageTrouble: StorageTrouble | null;
};

/** The run of a cell or of a check; undefined if the page has neither with this id. */
export const runIn = ({ cells, checks }: LessonState, id: string): Run | undefined =>
  cells[id]?.run ?? checks[id];

/** The mark of an exercise or a stage, also if it has lapsed. */
export const findMark = ({ done, lapsed }: LessonState, id: string): Done | undefined =>
  [done, lapsed].find((marks) => Object.hasOwn(marks, id))?.[id];

export function initialState(
  cells: readonly CellSource[],
  inputs: readonly LessonInput[] = [],
  references: References = {},
): LessonState {
  const fresh = ({ source }: CellSource): CellState => ({
    ...untouched(source),
    editing: false,
    run: { phase: "none" },
  });
  return {
    cells: Object.fromEntries(cells.map((cell) => [cell.id, fresh(cell)])),
    checks: {},
    inputs: inputsById(inputs),
    references,
    ancestors: null,
    needs: null,
    answers: {},
    done: {},
    lapsed: {},
    rechecking: [],
    editsWithoutCell: [],
    storageTrouble: null,
  };
}

/** The fingerprints of the runs that a scene shows. */
export type SceneRuns = readonly string[];
