/** Takes an author's solutions off the screen for a while. The store and other tabs keep them as they are. */
import type { Store } from "../store.ts";
import { isSolution, showsSolution } from "./authors-solution.ts";
import { isEdited, untouched, type CellWork } from "./cell-work.ts";
import type { Version } from "./work.ts";

type Parts = {
  /** Saves all unsaved work. */
  readonly save: () => void;
  /** Shows the stored work. */
  readonly refresh: () => void;
};

export function createSolutionCover(store: Store, { save, refresh }: Parts) {
  let isCovering = false;
  let hasOmitted = false;
  /** By cell. An unedited solution is in no store. */
  const covered = new Map<string, CellWork>();

  const show = (cell: string, work: CellWork) => store.dispatch({ type: "worked", cell, work });

  function omit(versions: readonly Version[]): readonly Version[] {
    if (!isCovering || !versions.some(isSolution)) return versions;
    hasOmitted = true;
    return versions.filter((version) => !isSolution(version));
  }

  function cover() {
    if (Object.values(store.get().cells).some(showsSolution)) save();
    for (const [id, cell] of Object.entries(store.get().cells)) {
      const { original, source, basedOn, seen, others, isUnsaved, hasArrived } = cell;
      const work = { original, source, basedOn, seen, others, isUnsaved, hasArrived };
      if (showsSolution(work)) covered.set(id, work);
      if (showsSolution(work) || others.some(isSolution))
        show(id, { ...(covered.has(id) ? untouched(original) : work), others: omit(others) });
    }
  }

  /** Code that was typed in the meantime stays. A stored solution is then among its other versions. */
  function uncover() {
    for (const [id, work] of covered) if (!isEdited(store.get().cells[id]!)) show(id, work);
    if (hasOmitted || covered.size > 0) refresh();
    covered.clear();
    hasOmitted = false;
  }

  return {
    /** The stored versions that the page may show now. */
    omit,
    set(isWanted: boolean) {
      if (isWanted === isCovering) return;
      isCovering = isWanted;
      if (isWanted) cover();
      else uncover();
    },
  };
}
