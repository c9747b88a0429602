/** Gives each session of a page its saver. A saved lesson gets a new session, in which the author goes on where they were. */
import { useLayoutEffect, useSyncExternalStore } from "react";
import { flushSync } from "react-dom";
import { changeBetween } from "../editor/undo-history.ts";
import { localTexts } from "../local-storage.ts";
import { cellAnchor } from "../page/anchors.ts";
import { useLesson } from "../page/context.ts";
import { showLine } from "../page/show-line.ts";
import type { LessonSession } from "../session/session.ts";
import { askServer } from "./ask-server.ts";
import { createSaver, type Outcome, type Saver } from "./saver.ts";

const savers = new WeakMap<LessonSession, Saver>();
const outcomes = new Map<string, Outcome>();
const listeners = new Set<() => void>();
let changes = 0;

function onChange() {
  changes++;
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** Like `useLesson`, with the saver. */
export function useSaver(cell: string | null) {
  const { session, state } = useLesson(cell);
  useSyncExternalStore(subscribe, () => changes);
  const saver =
    savers.get(session) ?? createSaver(session, { ask: askServer, texts: localTexts, outcomes, onChange });
  savers.set(session, saver);
  return { session, state, saver };
}

/** Where the author was when the last session ended. */
type Place = {
  readonly id: string;
  readonly isEditing: boolean;
  readonly isSolution: boolean;
  /** The end of the last change in the code, if the editor had the focus. */
  readonly caret: number | undefined;
};

let place: Place | null = null;

/** By cell, the end of its last change. */
const carets = new Map<string, number>();

export function FollowFiles(): null {
  const { session, saver } = useSaver(null);
  // The cleanup of a layout effect still finds the focus in the old elements.
  useLayoutEffect(() => {
    const ended = new AbortController();
    const endNoting = noteCarets(session);
    void saver.followFiles().then(() => resume(session, saver, ended.signal));
    return () => {
      ended.abort();
      endNoting();
      place ??= placeIn(session, saver);
    };
  }, [session, saver]);
  return null;
}

function noteCarets({ store }: LessonSession): () => void {
  let before = store.get().cells;
  return store.subscribe(() => {
    const { cells } = store.get();
    for (const [id, { source, isUnsaved }] of Object.entries(cells)) {
      if (!isUnsaved || source === before[id]!.source) continue;
      const { start, inserted } = changeBetween(before[id]!.source, source);
      carets.set(id, start + inserted.length);
    }
    before = cells;
  });
}

/** Null unless the focus is in a cell that the author has saved. */
function placeIn({ store }: LessonSession, saver: Saver): Place | null {
  const focused = document.activeElement;
  const hasFocus = (id: string) =>
    document.getElementById(cellAnchor(id))?.contains(focused) ||
    focused?.closest("dialog")?.querySelector(`[data-saves="${id}"]`);
  const id = [...outcomes.keys()].find((each) => each in store.get().cells && hasFocus(each));
  if (id === undefined) return null;
  const isInEditor = focused!.closest(".lc-editor") !== null;
  return {
    id,
    isEditing: isInEditor || store.get().cells[id]!.editing,
    isSolution: saver.partOf(id) === "solution",
    caret: isInEditor ? carets.get(id) : undefined,
  };
}

async function resume(session: LessonSession, saver: Saver, ended: AbortSignal): Promise<void> {
  if (place === null || ended.aborted) return;
  const { id, isEditing, isSolution, caret } = place;
  const exists = id in session.store.get().cells;
  if (exists && isSolution && saver.partOf(id) === "start") await saver.openSolution(id);
  if (ended.aborted) return;
  place = null;
  if (!exists || document.activeElement !== document.body) return;
  if (!isEditing)
    return document
      .querySelector<HTMLElement>(`#${cellAnchor(id)} [data-outcome]`)
      ?.focus({ preventScroll: true });
  flushSync(() => session.open(id));
  if (caret === undefined) return;
  const lines = session.store.get().cells[id]!.source.slice(0, caret).split("\n");
  showLine(id, lines.length, lines.at(-1)!.length + 1);
}
