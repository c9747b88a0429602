import { achievementOf, type Work } from "@lightcone/components/returning";
import { solvedIn, type Listed } from "../returning/place.ts";
import type { Task } from "./tasks.ts";

/** The names under which the marks of a task are saved. */
export type SavedTask = Pick<Task, "kind" | "id"> & { readonly lesson: Pick<Listed, "slug" | "former"> };

/**
 * Whether the reader has ever solved the exercise or won the game. Later edits do not undo that. A game that the reader has only
 * repaired is not won.
 */
export function isDone(work: Work | null, { kind, id, lesson }: SavedTask): boolean {
  const marks = solvedIn(work, lesson);
  if (kind === "exercise") return marks.includes(id);
  return marks.map(achievementOf).some((mark) => mark?.achievement === "won" && mark.cell === id);
}

/** The part of the work that the reader has done since a moment. */
export const workSince = (work: Work, time: number): Work => ({
  ...work,
  progress: work.progress.filter(({ doneAt }) => doneAt >= time),
});
