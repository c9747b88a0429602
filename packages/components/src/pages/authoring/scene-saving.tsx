import { forkQuestion, forkIn } from "@lightcone/diagrams/executions";
import { editsOf, goalOf, outcomeOf } from "@lightcone/games/rules";
import type { Turn } from "@lightcone/diagrams/game";
import { writeScript } from "@lightcone/games/client";
import { parseTestId } from "@lightcone/cells/exercises";
import { isBusy } from "@lightcone/session/play/reduce";
import { sceneOf } from "@lightcone/session/play/scene";
import { isLesson } from "@lightcone/session/session";
import { drawnOutput } from "@lightcone/session/shown-output";
import { useContext, useState } from "react";
import { PictureIndexContext, ShownByContext } from "../../figures/context.ts";
import type { PlayProps } from "../../figures/player/use-play.ts";
import { useIsPresenting } from "../../ui/presenting.ts";
import { saveFigure, saveSolution } from "./save-play.ts";
import { useSaver } from "./use-saver.ts";
import { words } from "./words.ts";

/** The row below a played scene, with which its author saves the run as the figure, or a win as the solution. */
export function SceneSaving({ play, player }: PlayProps) {
  const cell = useContext(ShownByContext)?.cell ?? null;
  const picture = useContext(PictureIndexContext);
  const isPresenting = useIsPresenting();
  const { session, state, saver } = useSaver(cell);
  const [isWorking, setWorking] = useState(false);
  const isOfCell =
    isLesson(session) && cell !== null && parseTestId(cell) === null && saver.partOf(cell) === "cell";
  if (!isOfCell || play.picture.origin === "inner" || play.part?.of || isPresenting) return null;

  const { changes } = play;
  const { positions } = sceneOf(play);
  const discard = () => player.press({ kind: "reset" });
  const won = (changes === null ? positions : [positions[changes.panel]!]).find(
    (one) => outcomeOf(one) === "won",
  );
  const goal = goalOf(won ?? positions[0]!);
  const hasFigure = changes !== null && positions.length === 1;
  const hasSolution = won !== undefined && (changes !== null || goal?.inputs !== undefined);
  if (!hasFigure && !hasSolution) return null;

  const scene = { session, saver, cell, picture };
  const isReady = !isWorking && !isBusy(play) && drawnOutput(state, cell).isCurrent;
  async function playTurns(turns: readonly Turn[]) {
    const answer = forkIn(await player.askRun(changes?.panel ?? 0, forkQuestion(editsOf(turns), [])));
    return answer.kind === "fork" ? answer : null;
  }
  const button = (text: string, action: () => Promise<void>) => (
    <button
      type="button"
      className="lc-button"
      aria-disabled={!isReady}
      onClick={({ currentTarget, detail }) => {
        if (!isReady || detail > 1) return;
        setWorking(true);
        saver.begin(cell, "scene");
        // The new code replaces the scene, and this button with it.
        currentTarget
          .closest(".lc-cell")
          ?.querySelector<HTMLElement>(":scope > .lc-save-outcome")
          ?.focus({ preventScroll: true });
        void action().finally(() => setWorking(false));
      }}
    >
      {text}
    </button>
  );
  return (
    <div className="lc-saving" role="group" aria-label={words.group}>
      {hasSolution &&
        button(words.savePlay, () => saveSolution(scene, goal!, () => writeScript(won, playTurns)))}
      {hasFigure &&
        button(goal ? words.replaceGame : words.saveFigure, () =>
          saveFigure(scene, { ...changes, discard }, goal !== undefined),
        )}
    </div>
  );
}
