import { createContext, useCallback, useContext, useSyncExternalStore } from "react";
import type { Project } from "../editor.ts";
import type { SourceView } from "../sources/source-view.tsx";
import type { LessonState } from "@lightcone/session/lesson-state";
import { isLesson, isOfCourse, runsCells, type Session } from "@lightcone/session/session";
import type * as words from "@lightcone/session/words";

/** Lessons and the reader's own notebooks describe their cells differently. */
export type CellWords = Pick<typeof words, "statusOf" | "announcement" | "oldOutputMessage">;

/** What the views of a lesson, a lab or a notebook share. */
export type NotebookParts = {
  readonly session: Session;
  readonly project: Project;
  readonly sources: SourceView;
  /** What the page says about a cell and its output. */
  readonly about: CellWords;
};

export const NotebookContext = createContext<NotebookParts | null>(null);

/**
 * The session and the current state of the notebook around this component. With `cell`, the component ignores the runs
 * of other cells unless they fail. With null, it ignores the runs of all cells.
 */
export function useNotebook(cell?: string | null): NotebookParts & { readonly state: LessonState } {
  const context = useContext(NotebookContext);
  if (context === null)
    throw new Error("This component is outside a notebook: wrap the lesson in <Notebook>.");
  const { store } = context.session;
  const subscribe = useCallback(
    (update: () => void) =>
      store.subscribe((only, concerned) => {
        if (typeof cell === "string" && concerned?.has(cell) === false) return;
        if (only === undefined || cell === undefined || only === cell) update();
      }),
    [store, cell],
  );
  const state = useSyncExternalStore(subscribe, store.get, store.get);
  return { ...context, state };
}

/** Creates a hook like `useNotebook` for views that only some pages have. */
const hookFor = <Own extends Session>(isOwn: (session: Session) => session is Own, pages: string) =>
  function useOwn(cell?: string | null) {
    const { session, ...others } = useNotebook(cell);
    if (!isOwn(session)) throw new Error(`This component works only in ${pages}.`);
    return { ...others, session };
  };

export const useCells = hookFor(runsCells, "a lesson or a notebook");
export const useCourseCode = hookFor(isOfCourse, "a lesson or a lab");
export const useLesson = hookFor(isLesson, "a lesson");
