/** Lets a scene show the opponent's plays, and keeps them apart from the reader's own. */
import type { SharedStory } from "@lightcone/diagrams/scene";
import { useEffect, useEffectEvent, useMemo, useState } from "react";
import type { StagedRun } from "../scene/read-runs.ts";
import type { Changes } from "../scene/use-changes.ts";
import { type Ending, retold } from "./retold.ts";
import { useGame } from "./use-game.ts";
import { useSearch } from "./use-search.ts";

export type Opponent = ReturnType<typeof useOpponent>;

export function useOpponent(
  originals: readonly StagedRun[],
  changes: Changes,
  told: SharedStory,
  isOfFailure: boolean,
) {
  const { changed, wish } = changes;
  const game = useGame(changes.positions, isOfFailure);
  const search = useSearch(game);
  const { result } = search;
  const play = result?.play;

  const original = play && originals[play.run]?.staging.execution;
  const isDue =
    original !== undefined && result?.stagedIn !== original && game?.isCurrent && !changes.isStale;
  const stage = useEffectEvent(() => {
    changes.show(play!.run, play!.turns);
    search.setResult({ ...result!, stagedIn: original! });
  });
  useEffect(() => {
    if (isDue) stage();
  }, [isDue, play]);

  // A run that wins without a move stays the opponent's until another one has replaced it.
  const [claimed, claim] = useState<readonly StagedRun[] | null>(null);
  if (claimed !== originals && (play || game?.hasShownInputs || search.purpose === "attack"))
    claim(originals);
  const isShown = changed === null ? claimed === originals && told.isWon : changed.isShown;
  const isStaged =
    play !== undefined &&
    result?.stagedIn === original &&
    (changed === null ? play.turns.length === 0 : changed.position.turns === play.turns);
  const purpose = result?.purpose === "attack" ? "attack" : "solution";
  const staged: Ending | undefined = play?.kind === "won" ? purpose : play?.kind;
  const ending = isStaged ? staged : isShown ? "earlier" : undefined;
  const story = useMemo(() => (ending === undefined ? told : retold(told, ending)), [told, ending]);

  return {
    game,
    search,
    story,
    /** Whether the scene shows a play of the opponent, in which the reader makes no moves. */
    isShowing: ending !== undefined,
    play: isStaged ? play : undefined,
    /** Whether the story ends with a win that the reader has earned by a move or with the game's inputs. */
    isEarned:
      story.isWon && (changed === null ? game?.isCurrent === true && !game.isEdited : wish?.kind === "move"),
    /** Ends the search and the opponent's play, because the reader is playing. */
    giveWay() {
      search.stop();
      if (play !== undefined) search.setResult(undefined);
      if (ending === undefined || game === null) return;
      const shown = game.inputs.filter(({ name }) => game.session.isInputShown(name));
      if (shown.length === 0) claim(null);
      for (const { name } of shown) game.session.restoreInput(name);
    },
  };
}
