import { testId } from "@lightcone/notebook/exercises";
import { inputId } from "@lightcone/notebook/inputs";
import type { Json } from "../saved-work/work.ts";
import { createSourceView } from "../sources/source-view.tsx";
import { words } from "../words.ts";
import { referencesOf } from "./accepted.ts";
import type { NotebookParts } from "./context.ts";
import { withAnswers, type Lesson } from "./lesson.ts";
import { initialState, type LessonState, type Run } from "./lesson-state.ts";

/**
 * A lesson without the code that runs and saves it, as the server renders it. Whatever the reader does first calls
 * `open`, which loads this code, and then happens there. The page shows at once that a cell starts, and shows new
 * answers and values of inputs.
 */
export function atRest(given: Lesson, open: () => Promise<NotebookParts>): NotebookParts {
  const { exercises = [], inputs } = given;
  const lesson = { ...given, cells: withAnswers(given.cells, exercises) };
  const first = initialState(lesson.cells, inputs, referencesOf(exercises));
  let state = first;
  const listeners = new Set<() => void>();
  const show = (changes: Partial<LessonState>) => {
    state = { ...state, ...changes };
    for (const listener of listeners) listener();
  };
  const showAnswer = (id: string, answer: Json) => show({ answers: { ...state.answers, [id]: answer } });
  const showStart = (id: string) =>
    show({ cells: { ...state.cells, [id]: { ...state.cells[id]!, run: starting } } });

  const opened = () =>
    open().catch(() => {
      show({ ...first, storageTrouble: words.notLoaded });
      return never();
    });
  /** An action of the open notebook, which waits until there is one. */
  const later =
    <Given extends unknown[], Result>(actIn: (notebook: NotebookParts) => (...given: Given) => Result) =>
    async (...given: Given): Promise<Awaited<Result>> =>
      await actIn(await opened())(...given);

  const run = later(({ session }) => session.run);
  const check = later(({ session }) => session.check);
  const setInput = later(({ session }) => session.setInput);
  const answer = later(({ session }) => session.savedWork.answer);
  return {
    session: {
      lesson,
      store: {
        get: () => state,
        dispatch: idle,
        subscribe(listener) {
          listeners.add(listener);
          return () => listeners.delete(listener);
        },
      },
      savedWork: {
        // Only an open notebook has editors, panels and verdicts, which use these.
        ...{ type: idle, choose: idle, discard: idle, setInput: idle, complete: idle, save: idle },
        ...{ studentName: never, rememberStudentName: idle, attach: () => idle },
        answer(id, given) {
          showAnswer(id, given);
          void answer(id, given);
        },
        everything: later(({ session }) => session.savedWork.everything),
        placed: later(({ session }) => session.savedWork.placed),
        change: later(({ session }) => session.savedWork.change),
      },
      open: later(({ session }) => session.open),
      prepare: () => void open().then(({ session }) => session.prepare(), idle), // nobody waits for it
      run(cell) {
        showStart(cell);
        void run(cell);
      },
      runAll: later(({ session }) => session.runAll),
      check(exercise) {
        showStart(testId(exercise));
        void check(exercise);
      },
      setInput(input, value) {
        showAnswer(inputId(input), value);
        void setInput(input, value);
      },
      ask: later(({ session }) => session.ask),
      stop: later(({ session }) => session.stop),
      attach: () => idle,
    },
    project: {
      ...{ slug: lesson.slug, cells: () => given.cells, subscribe: () => idle },
      ...{ openCell: idle, showSource: idle }, // only editors use these
      doors: {
        ...{ codeOf: never, provided: never, exports: never },
        sourcesOf: later(({ project }) => project.doors.sourcesOf),
        allSources: later(({ project }) => project.doors.allSources),
      },
    },
    sources: createSourceView(),
    about: {
      statusOf: ({ cells }, id, recorded) =>
        cells[id]!.run === starting
          ? { kind: "running", text: "running…" }
          : { kind: "idle", text: recorded === null ? "not run yet" : "recorded" },
      announcement: () => "",
      oldOutputText: () => null,
      shownOutput: () => ({ from: "recording", isCurrent: true, isOwnChanged: false, changed: [] }),
    },
    isAlive: false,
  };
}

const starting: Run = { phase: "running", events: 0, status: null, outputs: [], work: null, previous: null };

const idle = () => {};
const never = () => new Promise<never>(idle);
