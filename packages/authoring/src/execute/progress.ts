import type { Host, LongLoop } from "@lightcone/cells/runtime";

/** The least time between two messages about progress. A timeout counts from the last message. */
const progressMs = 100;
// Saved before any cell runs, because the runtime hides the clock from cells.
const now = performance.now.bind(performance);

/** Limits how often a function is called: further calls within `progressMs` do nothing. */
export function throttled(report: () => void): () => void {
  let lastAt = now();
  return () => {
    if (now() - lastAt < progressMs) return;
    lastAt = now();
    report();
  };
}

/** Posts a message about each loop that takes long. */
export const loopListenerOf = (
  post: (message: { readonly type: "loop"; readonly loop: LongLoop }) => void,
): NonNullable<Host["loopListener"]> => ({ now, onLongLoop: (loop) => post({ type: "loop", loop }) });
