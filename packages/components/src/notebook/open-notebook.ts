import { openDoors, type Doors } from "../doors/doors.ts";
import type { Project } from "../editor/editor.ts";
import { once } from "../once.ts";
import { deletesUnusedStorage } from "../saved-work/copies.ts";
import { localJournal } from "../saved-work/journal.ts";
import { pageLife } from "../saved-work/page-life.ts";
import { broadcastTabs } from "../saved-work/tabs.ts";
import { newId } from "../saved-work/versions.ts";
import type { SourceView } from "../sources/source-view.tsx";
import { cellAnchor } from "./anchors.ts";
import type { NotebookParts } from "./context.ts";
import { sourcesSeenBy } from "./environment.ts";
import type { Lesson, Urls } from "./lesson.ts";
import { createSession, type Session } from "./session.ts";
import { shownOutput } from "./shown-output.ts";
import { announcement, oldOutputText, statusOf } from "./words.ts";

/**
 * Makes a lesson interactive: its cells run, and the reader's work is saved. `sources` shows source code, perhaps
 * already. `hasLoaded`: another tab has saved work since the page appeared.
 */
export function openNotebook(
  lesson: Lesson,
  urls: Urls,
  sources: SourceView,
  hasLoaded: boolean,
): NotebookParts {
  const doors = openDoors(urls.doors);
  const session = createSession(lesson, {
    notebook: once(() => import("@lightcone/notebook")),
    sandbox: async () => (await import("@lightcone/sandbox")).createSandbox({ url: urls.sandbox }),
    doors: doors.codeOf,
    store: once(async () => (await import("../saved-work/idb-store.ts")).idbStore()),
    tabs: broadcastTabs(),
    journal: localJournal(newId()),
    page: pageLife,
    hasLoaded,
  });
  const attach = () => {
    const ends = [session.attach(), watchForLoss(session)];
    return () => ends.forEach((end) => end());
  };
  const about = { statusOf, announcement, oldOutputText, shownOutput };
  const project = projectOf(session, doors, sources);
  return { session: { ...session, attach }, project, sources, about, isAlive: true };
}

/** Starts the reminder to keep a copy, if this browser deletes old work. Returns a function that ends it. */
function watchForLoss(session: Session): () => void {
  if (!deletesUnusedStorage(navigator)) return () => {};
  const ended = new AbortController();
  import("./copy-reminder.ts").then(
    ({ remindOfCopy }) => remindOfCopy(session, ended.signal),
    () => {}, // the next page tries again
  );
  return () => ended.abort();
}

function projectOf({ lesson, store, open }: Session, doors: Doors, sources: SourceView): Project {
  const cells = () => sourcesSeenBy(lesson.cells, store.get(), null);
  return {
    slug: lesson.slug,
    doors,
    cells,
    subscribe: store.subscribe,
    openCell(cell) {
      // The new editor takes the focus only if nothing else has it.
      if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
      open(cell);
      document.getElementById(cellAnchor(cell))?.scrollIntoView({ block: "center" });
    },
    showSource(path, line, text) {
      const files = async () => ({ [path]: text, ...(await doors.sourcesOf(cells())) });
      sources.open({ files, begin: () => ({ path, line }) });
    },
  };
}
