import { useState } from "react";
import type { LessonSession } from "../../session/session.ts";
import { words } from "../../ui/words.ts";
import { useCourseCode } from "../../ui/page/context.ts";
import type * as downloads from "./downloads.ts";

/** The downloads that a lesson offers. `trouble` says why the last one failed; null if it did not. */
export function useDownloads() {
  const { session, project } = useCourseCode(null);
  const [trouble, setTrouble] = useState<string | null>(null);
  const attempt = (download: (code: typeof downloads) => Promise<void>) => {
    setTrouble(null);
    import("./downloads.ts").then(download).catch(() => setTrouble(words.notLoaded));
  };
  return {
    trouble,
    downloadLesson: (lesson: LessonSession) =>
      attempt(({ downloadLesson }) => downloadLesson(lesson, project.entryPoints)),
    exportWork: () => attempt(({ exportWork }) => exportWork(session.savedWork.everything)),
  };
}
