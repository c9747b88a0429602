/** Where a scene goes when its story is replaced. */
import { goalOf } from "@lightcone/diagrams/game";
import type { Panel, SharedStory } from "@lightcone/diagrams/scene";
import { isGame, plays } from "./frame.tsx";
import type { Changes } from "./use-changes.ts";
import type { Arrival } from "./use-playhead.ts";

export function arrivalIn(
  story: SharedStory,
  previous: SharedStory,
  panels: readonly Panel[],
  { wish, changed, positions }: Changes,
): Arrival {
  const start = isGame(panels) && plays(panels) ? { micros: 0 } : { step: 0 };
  if (wish?.kind === "reset") return start;
  if (wish?.kind === "show") return { micros: 0 };
  if (wish?.kind === "move") return { micros: Math.floor(wish.now.micros) + 1, isAftermath: true };
  if (wish?.kind === "undo") {
    const { micros, event } = wish.now;
    const isBefore = (step: SharedStory["steps"][number]) =>
      step.micros < micros || (step.micros === micros && step.panel === wish.panel && step.event <= event);
    return { step: Math.max(0, story.steps.findLastIndex(isBefore)) };
  }
  // After an edit or a changed input, the reader wants to see the result at once, unless there is a new game or a new story.
  if (positions.some((position) => goalOf(position)?.inputs)) return { step: story.steps.length - 1 };
  const isNewStory = story.opening === 0 && story.steps[0]!.words() !== previous.steps[0]!.words();
  return changed === null && !story.isWon && (isGame(panels) || isNewStory)
    ? start
    : { step: story.decisive };
}
