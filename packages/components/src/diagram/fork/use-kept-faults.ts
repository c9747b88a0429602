import type { PictureFaults } from "@lightcone/lessons/notebook";
import { useContext } from "react";
import { KeptFaultsContext, PictureIndexContext, ShownByContext } from "../context.ts";
import { type Notebooks, perPicture } from "./per-picture.ts";

export type Faults = Omit<PictureFaults, "cell" | "picture">;

/** The faults that the reader has added to this picture. */
export type KeptFaults = {
  readonly faults: Faults | undefined;
  readonly keep: (faults: Faults | null) => void;
  /** Whether the page saves them. A lesson forgets them when it closes. */
  readonly isSaved: boolean;
};

/** The edits of the opponent's plays. No page saves them, because a later visit would take them for the reader's. */
export const shownEdits = new WeakSet<Faults["edits"]>();

/** The panel in which edits were made. Runs side by side may have the same fingerprint, and still allow different faults. */
export const panelsOfEdits = new WeakMap<Faults["edits"], number>();

/** Whether the faults were added to this run. Those from an earlier visit have only a fingerprint. */
export const areOfRun = (faults: Faults | undefined, fingerprint: string, panel: number): boolean =>
  faults?.of === fingerprint && (panelsOfEdits.get(faults.edits) ?? panel) === panel;

const isShown = (faults: Faults | null | undefined) => !!faults && shownEdits.has(faults.edits);

export const rememberedFaults: Notebooks<Faults> = new WeakMap();

const useRemembered = perPicture(rememberedFaults);

export function useKeptFaults(): KeptFaults {
  const page = useContext(KeptFaultsContext);
  const cell = useContext(ShownByContext)?.cell;
  const picture = useContext(PictureIndexContext);
  const remembered = useRemembered();
  const isSaved = page !== null && cell !== undefined;
  const showsSaved = isSaved && !isShown(remembered.own);
  return {
    isSaved: showsSaved,
    faults: showsSaved ? page.get(cell, picture) : remembered.own,
    keep(faults) {
      if (isSaved && !isShown(faults)) page.set(cell, picture, faults && { ...faults, cell, picture });
      remembered.set(faults ?? undefined); // this also renders the picture again
    },
  };
}
