/** A scene in the served page: the step at which it rests, and what paper and pages without scripts show. */
import { buttonsAt, messageMenu } from "@lightcone/games/rules";
import { stepPicture } from "@lightcone/diagrams/scene";
import type { Picture } from "@lightcone/session/play/play";
import { sceneOfPicture } from "@lightcone/session/play/scene";
import { nodeOf } from "../nodes.tsx";
import { Bar } from "./bar.tsx";
import { Caption, captionNodes, OnPaper, stopsOf } from "./frame.tsx";
import { CannotDraw } from "../cannot-draw.tsx";

export function StillScene({ picture }: { readonly picture: Picture }) {
  const scene = sceneOfPicture(picture);
  if (scene === null)
    return (
      <div className="lc-scene-still">
        <CannotDraw />
      </div>
    );
  const { panels, positions, story, failing, isGame, runsOn, initialStep } = scene;
  const { steps } = story;
  const moves = panels.length === 1 ? buttonsAt(positions[0]!, steps[initialStep]!) : [];
  const isInPlay = (panel: number, envelope: number) => {
    const position = positions[panel]!;
    const offers = isGame ? messageMenu(position, position.story.steps[0]!, envelope) : [];
    return offers.some(({ reason }) => reason === null);
  };
  return (
    <div className="lc-scene-still">
      <div
        className="lc-scene-player"
        lang={panels[0]!.staging.t.mark().lang}
        data-stops={stopsOf(panels, story, isGame)}
        data-shows-ending={initialStep > story.opening || undefined}
        data-plays={runsOn || undefined}
      >
        <Caption story={story} isOpenEnded={isGame}>
          {captionNodes(steps[initialStep]!, panels[0]!.staging.t)}
        </Caption>
        {nodeOf(stepPicture(panels, story, initialStep, { isInPlay }))}
        <Bar
          step={initialStep}
          isPoster={initialStep > 0}
          steps={steps.length}
          runsOn={runsOn}
          isGame={isGame}
          view={panels[0]!.staging.view}
          moves={moves}
          hasHint={failing === null && panels.some(({ staging }) => staging.execution.appearance?.goal)}
        />
      </div>
      <OnPaper panels={panels} story={story} />
    </div>
  );
}
