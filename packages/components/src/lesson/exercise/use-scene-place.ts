import { type RefObject, useSyncExternalStore } from "react";
import { cellAnchor } from "../../ui/page/anchors.ts";
import { useIsPresenting } from "../../ui/presenting.ts";
import { noSubscription } from "../../ui/hydration.ts";

/** "adjacent": nothing is between the scene and the exercise. Some pages show an exercise without its scene. */
export type ScenePlace = "adjacent" | "elsewhere" | "absent";

/** Where the page shows the scene of the exercise in `frame`. React asks again after each render. */
export function useScenePlace(frame: RefObject<HTMLElement | null>, scene: string | undefined): ScenePlace {
  const isOnSlide = useIsPresenting(); // the neighbor is on another slide
  function read(): ScenePlace {
    const cell = scene === undefined ? null : document.getElementById(cellAnchor(scene));
    if (cell === null) return "absent";
    const neighbors = [cell.previousElementSibling, cell.nextElementSibling];
    return !isOnSlide && frame.current !== null && neighbors.includes(frame.current)
      ? "adjacent"
      : "elsewhere";
  }
  return useSyncExternalStore(noSubscription, read, () => "absent");
}
