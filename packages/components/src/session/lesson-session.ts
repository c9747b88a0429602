import { testId } from "@lightcone/notebook/exercises";
import { inputId } from "@lightcone/notebook/inputs";
import { cellJobs } from "./cell-jobs.ts";
import { isEdited } from "./saved-work/cell-work.ts";
import { afterPause } from "./saved-work/page-life.ts";
import { isLocked, referencesOf } from "./accepted.ts";
import { createAutoRun } from "./auto-run.ts";
import { ancestorsIn, needsNow } from "./chain.ts";
import { effectsOf, isReadyToFollow } from "./effects.ts";
import { sourcesAsWritten, sourcesSeenBy } from "./environment.ts";
import { isInputChanged } from "./current-inputs.ts";
import { earnedReceipt } from "./judgment.ts";
import { withAnswers, type Lesson } from "./lesson.ts";
import { initialState, type Run } from "./lesson-state.ts";
import { firstReaders, outdatedCells } from "./outdated-cells.ts";
import { recordedEnding, type RecordedChoice } from "./recorded-choices.ts";
import { rehearsalOf } from "./rehearsal.ts";
import { createRunner, shortRunMs } from "./runner.ts";
import { createSavedWork, storageTrouble } from "./saved-work.ts";
import type { LessonSession, SessionParts } from "./session.ts";
import { createStore } from "./store.ts";

/** Everything that a reader can do in a lesson, and the resulting state. */
export function createLessonSession(given: Lesson, parts: SessionParts): LessonSession {
  const { exercises = [] } = given;
  const { later = afterPause } = parts;
  const lesson = { ...given, cells: [...withAnswers(given.cells, exercises)] };
  const store = createStore(initialState(lesson.cells, lesson.inputs, referencesOf(exercises)));
  const runner = createRunner(cellJobs(lesson.cells, store, parts), store, parts);
  const savedWork = createSavedWork(lesson.slug, store, {
    ...parts,
    formerLessons: lesson.formerLessons,
    questions: lesson.questions?.map(({ id }) => id),
    onTrouble: (trouble) => store.dispatch({ type: "storage", trouble: storageTrouble(trouble) }),
  });

  /** The cell that shows the input that the reader changed last. It runs before all others. */
  let watched: string | undefined;
  /** The cells that show the effect of an edit that the reader has run, each with the run that is now out of date. */
  let effects = new Map<string, Run>();
  let choices: readonly RecordedChoice[] | "loading" = parts.recordedChoices ? "loading" : [];

  /** The cells that follow the reader's changes by themselves, and have not done so yet. */
  function cellsBehind(): string[] {
    const state = store.get();
    const affected = [...effects.keys()].filter(
      (id) => state.cells[id]!.run === effects.get(id) && isReadyToFollow(state, id),
    );
    const cells = [...affected, ...outdatedCells(state), ...firstReaders(state, given.cells)];
    return [...new Set(cells)].filter((id) => !isLocked(state, id));
  }

  const awaitsRecording = (id: string) =>
    choices === "loading" && given.cells.some((cell) => cell.id === id && cell.recordsChoices);
  const autoRun = createAutoRun({
    outdatedCells() {
      const cells = cellsBehind().filter((id) => !awaitsRecording(id));
      return [...cells.filter((id) => id === watched), ...cells.filter((id) => id !== watched)];
    },
    idle: runner.idle,
    rerun: runner.rerun,
  });

  /** Its own change of the state calls this function again, for the next cell. */
  function showRecordedChoice() {
    if (choices === "loading" || choices.length === 0) return;
    for (const cell of cellsBehind()) {
      const ending = recordedEnding(choices, lesson.cells, store.get(), cell);
      if (ending !== null) return store.dispatch({ type: "ended", cell, ...ending, isRecorded: true });
    }
  }

  /** Without the recordings, the cells run as usual. */
  function followRecordedChoices() {
    let isEnded = false;
    const unsubscribe = store.subscribe(showRecordedChoice);
    const use = (loaded: readonly RecordedChoice[]) => {
      if (isEnded) return;
      choices = loaded;
      showRecordedChoice();
      autoRun.wake();
    };
    parts.recordedChoices?.().then(use, () => use([]));
    return () => {
      isEnded = true;
      unsubscribe();
    };
  }

  /** Lets the outputs that depend on a cell follow its successful run. Returns the nearest of them. */
  function followEffects(cell: string): string | undefined {
    const state = store.get();
    const { run } = state.cells[cell] ?? {};
    const found = run?.phase === "ended" && run.result.error === null ? effectsOf(state, given, cell) : [];
    const earlier = [...effects].filter(([id]) => !found.includes(id));
    effects = new Map([...found.map((id) => [id, state.cells[id]!.run] as const), ...earlier]);
    watched = found[0] ?? watched;
    return found[0];
  }

  /** Counts the reader's runs and stops: `runAll` ends when the reader asks for something else. */
  let asked = 0;
  const wasStopped = (cell: string) => {
    const run = store.get().cells[cell]?.run;
    return run?.phase === "ended" && run.result.error?.kind === "stopped";
  };

  /** Finds the dependencies between cells at the first edit or changed input. From then on, cells can be stale. */
  function linkOnceEdited() {
    const end = store.subscribe(() => {
      const state = store.get();
      const isAsWritten = !Object.values(state.cells).some(isEdited);
      if (isAsWritten && !Object.keys(state.inputs).some((id) => isInputChanged(state, id))) return;
      end();
      // Values from an earlier visit apply at once. If cells have already run, another tab changed the value.
      const isVisitNew = Object.values(state.cells).every(({ run }) => run.phase === "none");
      void link().then(() => isVisitNew && autoRun.wake());
    });
    return end;
  }

  let linked: Promise<void> | null = null;
  function link(): Promise<void> {
    if (given.ancestors !== undefined) {
      store.dispatch({ type: "linked", ancestors: given.ancestors });
      return Promise.resolve();
    }
    return (linked ??= parts.notebook().then(
      (notebook) => {
        const ancestors = ancestorsIn(notebook, sourcesAsWritten(lesson.cells, store.get()));
        store.dispatch({ type: "linked", ancestors });
      },
      () => void (linked = null), // so that the next call tries again
    ));
  }

  /**
   * An edit may also change the dependencies themselves. They are computed again when the reader pauses or runs
   * something.
   */
  function relateWhenEdited() {
    let cancel = () => {};
    let related: readonly unknown[] | null = null;
    const end = store.subscribe(() => {
      const { ancestors, done, cells } = store.get();
      if (ancestors === null) return;
      const sources = [done, ...Object.values(cells).map(({ source }) => source)];
      if (related?.every((source, place) => source === sources[place])) return;
      related = sources;
      cancel();
      cancel = later(() => void relate());
    });
    return () => {
      cancel();
      end();
    };
  }

  async function relate() {
    const notebook = await parts.notebook().catch(() => null);
    if (notebook === null || store.get().ancestors === null) return;
    store.dispatch({ type: "related", needs: needsNow(notebook, lesson.cells, store.get()) }, shortRunMs);
  }

  return {
    lesson,
    slug: lesson.slug,
    course: lesson.course,
    store,
    cells: () => lesson.cells,
    edit: savedWork.type,
    save: savedWork.save,
    savedWork: {
      ...savedWork,
      choose(cell, text) {
        savedWork.choose(cell, text);
        autoRun.wake(); // after a reset, the lesson's code may need a run with the reader's inputs
      },
    },
    open: (cell) => store.dispatch({ type: "opened", cell }),
    prepare: () => runner.prepare(sourcesSeenBy(lesson.cells, store.get(), null)),
    rehearse: (cell) =>
      runner.prepare(sourcesSeenBy(lesson.cells, store.get(), cell), async () =>
        rehearsalOf(await parts.notebook(), lesson.cells, store, cell),
      ),
    run(cell, onEffect) {
      asked += 1;
      savedWork.save(); // save first: the run may crash the page
      void relate();
      void runner.run(cell).then(() => {
        if (wasStopped(cell)) return;
        const nearest = followEffects(cell);
        autoRun.wake();
        const isAbove = given.cells.some(({ id, isBelow }) => id === cell && isBelow);
        if (nearest !== undefined || isAbove) onEffect?.(nearest ?? cell);
      });
    },
    async runAll() {
      const request = (asked += 1);
      savedWork.save();
      autoRun.rest();
      void relate();
      for (const { id } of given.cells) {
        await runner.run(id);
        if (asked !== request) return;
      }
      autoRun.wake();
    },
    check(id) {
      asked += 1;
      savedWork.save();
      void runner.run(testId(id)).then(() => {
        const receipt = earnedReceipt(lesson, store.get(), id);
        if (receipt !== null) savedWork.complete(id, receipt);
        autoRun.wake();
      });
    },
    setInput(input, value, options) {
      watched = store.get().inputs[inputId(input)]?.cell;
      savedWork.setInput(inputId(input), value, options);
      autoRun.wake();
      if (store.get().ancestors === null) void link().then(autoRun.wake);
    },
    setBudget(cell, budget) {
      const place = lesson.cells.findIndex(({ id }) => id === cell);
      lesson.cells[place] = { ...lesson.cells[place]!, budget };
    },
    ask: runner.ask,
    stopRun(id) {
      asked += 1;
      effects.clear(); // an endless loop in an edit would hold up each of them in turn
      runner.stop(id);
      autoRun.wake();
    },
    stop() {
      asked += 1;
      effects.clear();
      runner.stop();
      autoRun.rest();
    },
    attach() {
      const endLinking = linkOnceEdited();
      const endRelating = relateWhenEdited();
      const endChoices = followRecordedChoices();
      const endSaving = savedWork.attach();
      return () => {
        endChoices();
        endLinking();
        endRelating();
        endSaving();
        autoRun.rest();
        runner.dispose();
      };
    },
  };
}
