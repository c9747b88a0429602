import { createContext } from "react";

/** Lets a scene show or hide the folded code of its cell; null if the code is in view. */
export const FoldedCodeContext = createContext<{
  readonly isOpen: boolean;
  readonly toggle: () => void;
} | null>(null);

/** The DOM event by which slides ask a scene for the step with the index `detail`. A live scene cancels it. */
export const stepEvent = "lc-step";

/** The DOM event that a scene sends when it has become live, and hears `stepEvent`. */
export const liveEvent = "lc-live";

/** The DOM event that plays a scene from its start, and the one that a scene sends when the reader reaches its end. */
export const playEvent = "lc-play";
export const playedEvent = "lc-played";
