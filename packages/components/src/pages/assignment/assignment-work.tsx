import { assignmentMessages, workMessages } from "@lightcone/base";
import { useRef, useState } from "react";
import { WorkTransfer } from "../../lesson/saved-work/work-transfer.tsx";
import type { AssignmentSession, View } from "../../session/assignment/assignment-session.ts";
import { useIsHydrated } from "../../ui/hydration.ts";
import { ChangeStudent } from "./change-student.tsx";
import { hasAnswers } from "./open-tasks.ts";
import { Note } from "../../ui/page/note.tsx";
import { useMessages } from "../../ui/page/language.tsx";

type Props = {
  readonly session: AssignmentSession;
  readonly view: View | null;
  readonly onCleared: () => void;
};

/** The end of an assignment: moves work into this browser, or out of it. */
export function AssignmentWork({ session, view, onCleared }: Props) {
  const t = useMessages(assignmentMessages);
  const saved = useMessages(workMessages);
  const { savedWork } = session;
  const isAlive = useIsHydrated();
  const opener = useRef<HTMLButtonElement>(null);
  const [panel, setPanel] = useState<"change" | "deleted" | null>(null);
  const [clears, setClears] = useState(0);
  const student = view?.student ?? "";
  const isChanging = panel === "change";
  if (panel === "deleted" && view && (student !== "" || hasAnswers(view))) setPanel(null);
  function close() {
    setPanel(null);
    opener.current!.focus();
  }
  return (
    <section className="lc-your-work" id="saved-work" {...saved.label("yourWork")}>
      <p>
        <b>{saved.node("yourWork")}.</b> {student !== "" && <>{t.node("whoseWork", { student })} </>}
        {t.node("howToContinue")}
      </p>
      <WorkTransfer
        key={clears} // an open import could bring deleted work back
        savedWork={savedWork}
      >
        <button
          ref={opener}
          type="button"
          className="lc-button"
          disabled={!isAlive}
          aria-expanded={isChanging}
          onClick={() => setPanel(isChanging ? null : "change")}
        >
          {t.node("changeStudent")}
        </button>
      </WorkTransfer>
      {isChanging && (
        <ChangeStudent
          session={session}
          onCleared={() => {
            setClears(clears + 1);
            setPanel("deleted");
            onCleared();
          }}
          onClose={close}
        />
      )}
      {panel === "deleted" && (
        <Note title={t.node("deleted")} onClose={close}>
          <p>{t.node("nextStudent")}</p>
        </Note>
      )}
    </section>
  );
}
