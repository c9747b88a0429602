/** A scene that plays and can be touched. Loaded when the reader first uses the page, or when a scene is to play. */
import { indexIn } from "@lightcone/diagrams/executions";
import { momentAt, panelAt, paperScene, sizeOf } from "@lightcone/diagrams/scene";
import { memo, type ReactNode, type RefObject, useContext, useMemo, useState } from "react";
import { AuthoringContext } from "../../page/authoring.ts";
import { NotebookContext } from "../../page/context.ts";
import { useIsPresenting } from "../../presenting.ts";
import { runsCells } from "../../session/session.ts";
import { words } from "../../words.ts";
import { ErrorBoundary } from "../error-boundary.tsx";
import { nodeOf } from "../nodes.tsx";
import { usePlayInView } from "../opponent/in-view.ts";
import { Achieved, OpponentRow } from "../opponent/opponent-row.tsx";
import { ShownMoves } from "../opponent/shown-moves.tsx";
import { useOpponent } from "../opponent/use-opponent.ts";
import { arrivalIn } from "./arrival.ts";
import { Bar, type Control } from "./bar.tsx";
import { SceneHostContext } from "./context.ts";
import { Caption, captionNodes, isGame, type OnPaperProps, plays, stopsOf } from "./frame.tsx";
import { refusalWords, weakeningWords } from "./notice.ts";
import { Notes } from "./notes.tsx";
import { Panel } from "./panel.tsx";
import { readRuns, type StagedRun } from "./read-runs.ts";
import type { NamedRun, SceneFailure } from "./scene.tsx";
import { StepReport } from "./step-report.tsx";
import { useChanges } from "./use-changes.ts";
import { useCues, useIsSeen } from "./use-cues.ts";
import type { EarlyUse } from "./use-early-use.ts";
import { useKeptFocus } from "./use-kept-focus.ts";
import { type Press, useMoves } from "./use-moves.ts";
import { usePlayhead } from "./use-playhead.ts";
import { useStory } from "./use-story.ts";

export type LiveSceneProps = {
  readonly runs: readonly NamedRun[];
  readonly caption: string | undefined;
  readonly failure: SceneFailure | undefined;
  /** Whether the failure's sentence is part of the last caption, because the frame has no verdict above it. */
  readonly saysInCaption: boolean;
  readonly tools: ReactNode;
  readonly width: number;
  readonly isPrinting: boolean;
  readonly figure: RefObject<HTMLElement | null>;
  readonly early: () => EarlyUse;
  /** With the present event, by its number in the run, unless the diagram will show another run. */
  readonly onInspect: (event: number | undefined) => void;
};

export function LiveScene({ runs, ...rest }: LiveSceneProps) {
  return (
    <ErrorBoundary data={runs}>
      <ReadScene runs={runs} {...rest} />
    </ErrorBoundary>
  );
}

function ReadScene({ runs, ...rest }: LiveSceneProps) {
  const verdict = rest.failure?.headline;
  const originals = useMemo(() => readRuns(runs, verdict), [runs, verdict]);
  return originals === null ? (
    <p className="lc-scene-note">{words.cannotDraw}</p>
  ) : (
    <Player originals={originals} {...rest} />
  );
}

/** The controls that leave the run as it is. */
const watching: readonly Control[] = ["back", "next", "play", "pause", "replay"];

const Paper = memo(function Paper({ panels, story, failing }: OnPaperProps) {
  return <div className="lc-scene-paper">{paperScene(panels, story, failing).map(nodeOf)}</div>;
});

type PlayerProps = Omit<LiveSceneProps, "runs"> & { readonly originals: readonly StagedRun[] };

function Player({
  originals,
  caption,
  failure,
  saysInCaption,
  tools,
  width,
  isPrinting,
  figure,
  early,
  onInspect,
}: PlayerProps) {
  const changes = useChanges(originals);
  const { forking, changed, canChange } = changes;
  const failing = failure === undefined ? null : indexIn(originals[0]!.staging.execution, failure.event);
  const { panels, stagings, story: told, unchanged } = useStory(originals, changed, { caption, failing });
  const opponent = useOpponent(originals, changes, told, failing !== null);
  const { story, game, search, play, isShowing } = opponent;

  const [hasMenu, setHasMenu] = useState(false);
  const isSeen = useIsSeen(figure);
  usePlayInView(figure, play, isSeen);
  const runsOn = plays(panels);
  const playhead = usePlayhead(story, {
    stagings,
    runsOn,
    isHeld: !isSeen || hasMenu || changes.isBusy,
    arrival: (previous) => arrivalIn(story, previous, panels, changes),
  });
  const { place } = playhead;
  const step = story.steps[place.step]!;
  const moments = stagings.map((staging, panel) => {
    const { now, emphasis } = panelAt(story, place, staging, panel);
    const moment = momentAt(staging, now, { ...emphasis, failing: changed === null ? failing : null });
    const cuts = moment.links.filter(({ isCut }) => isCut).map(({ a, b }) => `${a}-${b}`);
    return { moment, stateKey: [now.event, emphasis.since, emphasis.subject, ...cuts].join() };
  });

  const isPlayed = isGame(panels) && failing === null;
  const moves = useMoves(story, playhead, changes, isPlayed);
  const press = (pressed: Press) => {
    if (typeof pressed === "object" || !watching.includes(pressed)) opponent.giveWay();
    moves.press(pressed);
  };

  const host = useContext(SceneHostContext);
  const [isSwitched, setSwitched] = useState(false);
  const onControl = (control: Control | "code" | "hint" | "view") => {
    if (control === "code") host?.code?.toggle();
    else if (control === "view") setSwitched((was) => !was);
    else if (control === "hint") search.start("hint");
    else if (control === "inspect")
      onInspect(
        changed === null && panels.length === 1 && step.subject !== null
          ? step.subject + (stagings[0]!.execution.skipped ?? 0)
          : undefined,
      );
    else press(control);
    if (control === "reset")
      figure.current!.querySelector<HTMLElement>(".lc-scene-bar button")?.focus({ preventScroll: true });
  };
  const [point, setPoint] = useState<EarlyUse["point"]>();
  const catchUp = () => {
    const used = early();
    if (used.focus)
      figure.current!.querySelector<HTMLElement>(`[data-do="${used.focus}"]`)?.focus({ preventScroll: true });
    for (const control of used.presses ?? []) onControl(control as Control);
    setPoint(used.point);
    return used.presses !== undefined;
  };
  const cues = useCues(figure, playhead, { steps: story.steps.length, playsByItself: runsOn, catchUp });

  const viewOf = ({ view, stateView }: (typeof stagings)[number]) =>
    !isSwitched ? view : view === "space-time" ? stateView : "space-time";
  const isPresenting = useIsPresenting();
  const { columns, ...size } = sizeOf(unchanged.stagings, width, isPresenting);
  const session = useContext(NotebookContext)?.session;
  const prepare = isGame(panels) && session && runsCells(session) ? session.prepare : undefined;
  const isLast = place.step === story.steps.length - 1;
  // The mark of an earlier win would contradict the opponent's.
  const isAttacked = isShowing && search.result?.purpose === "attack";
  const refusal = refusalWords(forking);
  const weakening = forking.fork && weakeningWords(forking.fork.weakening);
  const authoring = useContext(AuthoringContext);
  const keptFocus = useKeptFocus(figure);
  // Slides copy their sheets of paper from the page at the moment when printing begins.
  const isOnPaper = isPrinting || isPresenting;
  return (
    <>
      <div
        className="lc-scene-player"
        data-stops={stopsOf(story, isPlayed && changed === null)}
        data-step={playhead.destination}
        data-shown={isShowing || undefined}
        data-moving={playhead.isMoving || undefined}
        aria-busy={moves.isBusy}
        onPointerEnter={prepare}
        onFocus={prepare}
        {...keptFocus}
      >
        <Caption
          story={unchanged.story}
          isOpenEnded={isGame(panels)}
          isAnnounced={!playhead.isPlaying || (!cues.isAutomatic && story.steps.length <= 30)}
        >
          {refusal ?? captionNodes(step)}
          {refusal === null && saysInCaption && changed === null && isLast && (
            <b className="lc-sc-bad-news">{failure?.says}</b>
          )}
        </Caption>
        <div className="lc-sc-picture">
          <div className="lc-sc-panels" data-columns={columns}>
            {panels.map(({ name, staging }, panel) => (
              <Panel
                key={panel}
                {...{ name, staging, ...size, ...moments[panel]! }}
                view={viewOf(staging)}
                touching={
                  canChange && !isShowing && !(story.isWon && isLast)
                    ? {
                        isMoving: playhead.isMoving,
                        early: point,
                        onMenu(isOpen) {
                          setHasMenu(isOpen);
                          if (isOpen && session && runsCells(session)) session.prepare();
                        },
                        menuOf: (thing) => moves.menuOf(panel, thing),
                        onChoose: (thing, item) => press({ panel, thing, name: item }),
                      }
                    : null
                }
              />
            ))}
          </div>
          {weakening && <p className="lc-scene-aside">{weakening}</p>}
        </div>
        <Bar
          step={playhead.destination}
          steps={story.steps.length}
          moves={moves.buttons}
          isGame={isPlayed}
          isTimeline={viewOf(stagings[0]!) === "space-time"}
          isPlaying={playhead.isPlaying}
          isChanged={changed !== null || isShowing}
          isShown={isShowing}
          shownMoves={play && <ShownMoves play={play} micros={place.micros} />}
          hasHint={game !== null && !isShowing && !(story.isWon && isLast)}
          tools={
            <>
              {tools}
              {game && !isAttacked && <Achieved game={game} />}
            </>
          }
          canGoOn={
            canChange && !isShowing && moves.canWait && (changed !== null || (runsOn && isGame(panels)))
          }
          {...{ runsOn, onControl }}
        />
      </div>
      <div aria-live="polite">{moves.notice !== null && <p className="lc-scene-note">{moves.notice}</p>}</div>
      {game && (
        <OpponentRow game={game} search={search} hasWon={opponent.isEarned && isLast} {...keptFocus} />
      )}
      {authoring && <authoring.SceneSaving changes={changes} />}
      <StepReport figure={figure} execution={stagings[step.panel]!.execution} event={step.subject} />
      <Notes forking={forking} stagings={stagings} />
      {isOnPaper && <Paper panels={panels} story={story} failing={changed === null ? failing : null} />}
    </>
  );
}
