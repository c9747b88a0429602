"use client";
import { words } from "../../ui/words.ts";
import { useLesson, useNotebook } from "../../ui/page/context.ts";
import { useIsHydrated } from "../../ui/hydration.ts";
import { CutEdits } from "./cut-edits.tsx";
import { useDownloads } from "./use-downloads.ts";
import { WorkTransfer } from "./work-transfer.tsx";

/** The end of a lesson: how the reader's work is saved, with its export and import; and a warning if it is not saved. */
export function YourWork({ isExplained }: { readonly isExplained: boolean }) {
  const { state } = useNotebook(null);
  const downloads = useDownloads();
  return (
    <>
      {isExplained && <SavedWork {...downloads} />}
      {state.storageTrouble !== null && (
        // Stays at the edge of the window: nothing matters more to the reader.
        <div className="lc-trouble" lang="en" dir="ltr">
          <p role="alert">{state.storageTrouble}</p>
          <button type="button" className="lc-button" onClick={downloads.exportWork}>
            {words.exportAll}
          </button>
        </div>
      )}
    </>
  );
}

function SavedWork({ trouble, downloadLesson, exportWork }: ReturnType<typeof useDownloads>) {
  const { session } = useLesson(null);
  const { savedWork } = session;
  const { cutCells } = session.lesson;
  const isAlive = useIsHydrated();
  return (
    <section className="lc-your-work" lang="en" dir="ltr" aria-label={words.yourWork}>
      <p>
        <b>{words.yourWork}.</b> {words.yourWorkLead}
      </p>
      {cutCells !== undefined && <CutEdits cells={cutCells} />}
      <WorkTransfer savedWork={savedWork} trouble={trouble} onExport={exportWork}>
        <button
          type="button"
          className="lc-button"
          disabled={!isAlive}
          onClick={() => downloadLesson(session)}
        >
          {words.download}
        </button>
      </WorkTransfer>
    </section>
  );
}
