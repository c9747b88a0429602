import { cellMessages } from "@lightcone/base";
import { useState, type ReactNode } from "react";
import type { LessonSession } from "../../session/session.ts";
import { useCourseCode } from "../../ui/page/context.ts";
import type * as downloads from "./downloads.ts";
import { useMessages } from "../../ui/page/language.tsx";
import { load } from "../../session/loading/loader.ts";

/** The downloads that a lesson offers. `trouble` says why the last one failed; null if it did not. */
export function useDownloads() {
  const common = useMessages(cellMessages);
  const { session, project } = useCourseCode(null);
  const [trouble, setTrouble] = useState<ReactNode>(null);
  const attempt = (download: (code: typeof downloads) => Promise<void>) => {
    setTrouble(null);
    load(() => import("./downloads.ts"))
      .then(download)
      .catch(() => setTrouble(common.node("notLoaded")));
  };
  return {
    trouble,
    downloadLesson: (lesson: LessonSession) =>
      attempt(({ downloadLesson }) => downloadLesson(lesson, project.entryPoints)),
    exportWork: () => attempt(({ exportWork }) => exportWork(session.savedWork.everything)),
  };
}
