import type { Future } from "../moment.ts";
import type { Staging } from "../staging.ts";
import type { SharedStory } from "../story/shared-story.ts";
import { isGame } from "./messages.ts";

/**
 * How a sequence diagram draws what comes after a step. At rest it shows the whole run, unless the author has chosen an
 * earlier moment, or the story is still to begin.
 */
export function futureAt(
  { steps }: SharedStory,
  { step, isResting }: { readonly step: number; readonly isResting: boolean },
  staging: Staging,
  isOnSlide = false,
): Future {
  if (step === steps.length - 1) return "shown";
  if (isGame(staging)) return isResting ? "shown" : "dimmed";
  if (staging.focus === null && staging.execution.appearance?.stateAt != null) return "hidden";
  if (isResting && step > 0) return "shown";
  // An audience could read a dimmed ending.
  return isOnSlide ? "hidden" : "dimmed";
}
