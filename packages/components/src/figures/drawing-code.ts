import { startTransition, useEffect, useState } from "react";
import { firstMove } from "../ui/first-move.ts";
import { keepLoading, onDemand, type OnDemand } from "../session/loading/loader.ts";

/** The code of scenes, of Inspect, and of all other views. */
export const scenes = onDemand(() => import("./player/live-scene.tsx"));
export const inspection = onDemand(() => import("./inspect/viewer.tsx"));
export const views = onDemand(() => import("./shown/views.tsx"));

/**
 * Drawing code: null until loaded, "failed" if it could not be loaded. A picture from the served page waits until the
 * reader uses the page; any other needs the code at once.
 */
export function useLive<Code>(code: OnDemand<Code>, wasServed: boolean): Code | "failed" | null {
  const [live, setLive] = useState<{ readonly code: Code | "failed" | null }>({
    code: wasServed ? null : code.now(),
  });
  // Printing does not wait for a promise.
  if (!wasServed && live.code === null && code.now() !== null) setLive({ code: code.now() });
  useEffect(() => {
    let isGone = false;
    let stop = () => {};
    const wanted = wasServed ? firstMove() : Promise.resolve();
    void wanted.then(() => {
      if (!isGone) stop = keepLoading(code, (outcome) => startTransition(() => setLive({ code: outcome })));
    });
    return () => {
      isGone = true;
      stop();
    };
  }, [code, wasServed]);
  return live.code;
}

/** Words in a cell's code that mean it will draw a picture, or one of the other views. */
const makes = {
  picture: /\b(show|simulate|explore|sweep)\b/,
  view: /\b(explore|sweep|check\w*|classify|history)\b/,
};

export const prefetchScenes = scenes.prefetch;

/** Loads the code for a cell's output in advance, because the reader seems about to run the cell. */
export function prefetchDrawing(source: string): void {
  if (makes.picture.test(source)) prefetchScenes();
  if (makes.view.test(source)) views.prefetch();
}
