import { useState, type ReactNode } from "react";
import { onDemand } from "../../session/loading/loader.ts";
import type { LessonSession } from "../../session/session.ts";
import { NotLoaded } from "../../ui/not-loaded.tsx";
import { useCourseCode } from "../../ui/page/context.ts";
import type * as downloads from "./downloads.ts";

export const downloadCode = onDemand(() => import("./downloads.ts"));

/** Offers a file to the reader. `trouble` is the notice of a failed attempt; null if there is none. */
export function useDownloadAttempt() {
  const [trouble, setTrouble] = useState<ReactNode>(null);
  const attempt = (download: (code: typeof downloads) => Promise<void>): Promise<void> =>
    downloadCode
      .load()
      .then(download)
      .then(
        () => setTrouble(null),
        () => setTrouble(<NotLoaded onRetry={() => attempt(download)} />),
      );
  return { trouble, attempt };
}

/** The downloads that a lesson offers. */
export function useDownloads() {
  const { session, project } = useCourseCode(null);
  const { trouble, attempt } = useDownloadAttempt();
  return {
    trouble,
    downloadLesson: (lesson: LessonSession) =>
      void attempt(({ downloadLesson }) => downloadLesson(lesson, project.entryPoints)),
    exportWork: () => void attempt(({ exportWork }) => exportWork(session.savedWork.everything)),
  };
}
