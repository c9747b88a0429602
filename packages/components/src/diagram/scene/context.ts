import { createContext } from "react";

/** What the cell around a scene adds to its bar. */
export type SceneHost = {
  /** Shows or hides the folded code; null if the code is in view. */
  readonly code: { readonly isOpen: boolean; readonly toggle: () => void } | null;
  /** Opens the workbench; null if the page has none. */
  readonly openWorkbench: (() => void) | null;
  /** Whether the cell's output is in that workbench, where runs appear with all tools. */
  readonly isInWorkbench: boolean;
};

export const SceneHostContext = createContext<SceneHost | null>(null);

/** The DOM event by which slides ask a scene for the step with the index `detail`. A live scene cancels it. */
export const stepEvent = "lc-step";

/** The DOM event that a scene sends when it has become live, and hears `stepEvent`. */
export const liveEvent = "lc-live";

/** The DOM event that plays a scene from its start, and the one that a scene sends when the reader reaches its end. */
export const playEvent = "lc-play";
export const playedEvent = "lc-played";
