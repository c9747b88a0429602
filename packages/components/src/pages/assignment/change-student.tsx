import { assignmentMessages } from "@lightcone/base";
import { useState, type ReactNode } from "react";
import { exportWork } from "../../lesson/saved-work/export-work.ts";
import type { AssignmentSession } from "../../session/assignment/assignment-session.ts";
import { clearWork } from "../../session/saved-work/clear-work.ts";
import type { Work } from "../../session/saved-work/work.ts";
import { Note } from "../../ui/page/note.tsx";
import { useMessages } from "../../ui/page/language.tsx";

type Props = {
  readonly session: AssignmentSession;
  readonly onCleared: () => void;
  readonly onClose: () => void;
};

/** Empties a shared browser. A download can fail unnoticed, so the reader confirms that the export has arrived. */
export function ChangeStudent({ session, onCleared, onClose }: Props) {
  const t = useMessages(assignmentMessages);
  const [exported, setExported] = useState<Work | null>(null);
  const [status, setStatus] = useState<ReactNode>(null);

  async function save() {
    const work = await session.savedWork.everything();
    await exportWork(async () => work);
    setExported(work);
    setStatus(t.node("exported"));
  }

  async function clear(work: Work) {
    if (!(await clearWork(session.savedWork, work))) return setStatus(t.node("changedSinceExport"));
    if (session.get()?.trouble) return setStatus(t.node("notDeleted"));
    onCleared();
  }

  return (
    <Note title={t.node("changeStudent")} onClose={onClose}>
      <p>{t.node("aboutChanging")}</p>
      <div className="lc-choices">
        <button type="button" className="lc-button" onClick={() => void save()}>
          {t.node("exportFirst")}
        </button>
        <button
          type="button"
          className="lc-button"
          disabled={exported === null}
          onClick={() => void clear(exported!)}
        >
          {t.node("thenDelete")}
        </button>
      </div>
      <div role="status">{status}</div>
    </Note>
  );
}
