/** A scene in the served page: its opening step, and what paper and pages without scripts show. */
import { indexIn } from "@lightcone/diagrams/executions";
import { buttonsAt, startOf } from "@lightcone/diagrams/game";
import { stepPicture } from "@lightcone/diagrams/scene";
import { words } from "../../words.ts";
import { nodeOf } from "../nodes.tsx";
import { Bar } from "./bar.tsx";
import { Caption, captionNodes, isGame, OnPaper, plays, stopsOf } from "./frame.tsx";
import { readRuns, toldRuns } from "./read-runs.ts";
import type { NamedRun, SceneFailure } from "./scene.tsx";

export type StillSceneProps = {
  readonly runs: readonly NamedRun[];
  readonly caption: string | undefined;
  readonly failure?: SceneFailure | undefined;
};

export function StillScene({ runs, caption, failure }: StillSceneProps) {
  const read = readRuns(runs, failure?.headline);
  if (read === null) return <div className="lc-scene-still">{words.cannotDraw}</div>;
  const failing = failure === undefined ? null : indexIn(read[0]!.staging.execution, failure.event);
  const { panels, story } = toldRuns(read, { caption, failing });
  const { steps, opening } = story;
  const moves = panels.length === 1 ? buttonsAt(startOf(panels[0]!.staging), steps[opening]!) : [];
  return (
    <div className="lc-scene-still">
      <div
        className="lc-scene-player"
        data-stops={stopsOf(story, isGame(panels) && failing === null)}
        data-plays={plays(panels) || undefined}
      >
        <Caption story={story} isOpenEnded={isGame(panels)}>
          {captionNodes(steps[opening]!)}
        </Caption>
        {nodeOf(stepPicture(panels, story, opening, failing))}
        <Bar
          step={opening}
          steps={steps.length}
          runsOn={plays(panels)}
          isGame={isGame(panels)}
          isTimeline={panels[0]!.staging.view === "space-time"}
          moves={moves}
          hasHint={failing === null && panels.some(({ staging }) => staging.execution.appearance?.goal)}
        />
      </div>
      <OnPaper panels={panels} story={story} failing={failing} />
    </div>
  );
}
