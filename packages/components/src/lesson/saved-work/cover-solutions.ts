import { useLayoutEffect } from "react";
import type { SavedWork } from "../../session/saved-work.ts";
import { useIsPresenting } from "../../ui/presenting.ts";
import { useIsPrinting } from "../../ui/use-printing.ts";

/** Slides and paper get the starter in place of an author's solution. The author's tools would load too late for this. */
export function CoverSolutions({ savedWork }: { readonly savedWork: SavedWork }): null {
  const isPresenting = useIsPresenting();
  const isPrinting = useIsPrinting();
  const isPublic = isPresenting || isPrinting;
  useLayoutEffect(() => savedWork.coverSolutions(isPublic), [savedWork, isPublic]);
  return null;
}
