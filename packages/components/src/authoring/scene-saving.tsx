import { forkQuestion, readForkAnswer } from "@lightcone/diagrams/executions";
import { editsOf, goalOf, outcomeOf, scriptOf, type Turn } from "@lightcone/diagrams/game";
import { exerciseOfTest } from "@lightcone/notebook/exercises";
import { useContext, useState } from "react";
import { IsInnerRunContext, PictureIndexContext, ShownByContext } from "../diagram/context.ts";
import type { Changes } from "../diagram/scene/use-changes.ts";
import { useIsPresenting } from "../presenting.ts";
import { isLesson } from "../session/session.ts";
import { drawnOutput } from "../session/shown-output.ts";
import { saveFigure, saveSolution } from "./save-play.ts";
import { useSaver } from "./use-saver.ts";
import { words } from "./words.ts";

/** The row below a played scene, with which its author saves the run as the figure, or a win as the solution. */
export function SceneSaving({ changes }: { readonly changes: Changes }) {
  const cell = useContext(ShownByContext)?.cell ?? null;
  const picture = useContext(PictureIndexContext);
  const isInner = useContext(IsInnerRunContext);
  const isPresenting = useIsPresenting();
  const { session, state, saver } = useSaver(cell);
  const [isWorking, setWorking] = useState(false);
  const isOfCell =
    isLesson(session) && cell !== null && exerciseOfTest(cell) === null && saver.partOf(cell) === "cell";
  if (!isOfCell || isInner || isPresenting) return null;

  const { forking, changed, positions, ask } = changes;
  const { fork, edits, discard } = forking;
  const won = (changed === null ? positions : [changed.position]).find((one) => outcomeOf(one) === "won");
  const goal = goalOf(won ?? positions[0]!);
  const hasFigure = changed !== null && fork !== null && positions.length === 1;
  const hasSolution = won !== undefined && (changed !== null || goal?.inputs !== undefined);
  if (!hasFigure && !hasSolution) return null;

  const scene = { session, saver, cell, picture };
  const isReady = !isWorking && !changes.isBusy && drawnOutput(state, cell).isCurrent;
  async function play(turns: readonly Turn[]) {
    const answer = ask && readForkAnswer(await ask(forkQuestion(editsOf(turns), [])));
    return answer?.kind === "fork" ? answer : null;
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
      {hasSolution && button(words.savePlay, () => saveSolution(scene, goal!, () => scriptOf(won, play)))}
      {hasFigure &&
        button(goal ? words.replaceGame : words.saveFigure, () =>
          saveFigure(scene, { fork, edits, discard }, goal !== undefined),
        )}
    </div>
  );
}
